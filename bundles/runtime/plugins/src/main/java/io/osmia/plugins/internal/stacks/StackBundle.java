package io.osmia.plugins.internal.stacks;

import io.osmia.client.trial.StackPlanner;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;

/** Starts the bundle that reads stacks when it is first needed. */
public final class StackBundle {

    private StackBundle() {}

    /**
     * The start is transient, so that the bundle adds nothing to the next start of the node. A second caller waits, because a bundle
     * is active before its services are registered.
     */
    public static synchronized <S> S service(BundleContext context, Class<S> type) {
        try {
            for (Bundle bundle : context.getBundles()) {
                if (StackPlanner.BUNDLE.equals(bundle.getSymbolicName())) {
                    bundle.start(Bundle.START_TRANSIENT);
                    return context.getService(context.getServiceReference(type));
                }
            }
        } catch (BundleException e) {
            throw new IllegalStateException("the bundle " + StackPlanner.BUNDLE + " cannot start", e);
        }
        throw new IllegalStateException("the bundle " + StackPlanner.BUNDLE + " is not installed");
    }
}
