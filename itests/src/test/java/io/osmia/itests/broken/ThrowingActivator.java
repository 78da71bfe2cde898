package io.osmia.itests.broken;

import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A bundle activator whose start throws an unexpected exception. */
public final class ThrowingActivator implements BundleActivator {

    @Override
    public void start(BundleContext context) {
        throw new AssertionError("broken on purpose");
    }

    @Override
    public void stop(BundleContext context) {
        // never started
    }
}
