package io.osmia.node.internal;

import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the process when the node cannot work, so that it does not look like a running node. */
final class FatalStop {

    private static final Logger LOG = LoggerFactory.getLogger(FatalStop.class);

    /** System property with the exit code that the launcher uses when the framework was stopped from inside. */
    private static final String EXIT_CODE = "osmia.exit.code";

    /** System property with the reason, which the launcher prints once all has stopped. */
    private static final String EXIT_REASON = "osmia.exit.reason";

    private FatalStop() {}

    /**
     * Leaves the reason for the launcher and stops the framework on a separate thread; returns at once. Only the first call has
     * an effect.
     */
    static synchronized void because(RuntimeException why, BundleContext context) {
        if (System.getProperty(EXIT_CODE) != null) {
            return;
        }
        LOG.debug("node: cannot start", why);
        String reason = why.getMessage() == null ? why.toString() : why.getMessage();
        System.setProperty(EXIT_REASON, reason);
        System.setProperty(EXIT_CODE, "1");
        Thread.ofPlatform().name("node-stop").start(() -> {
            try {
                context.getBundle(0).stop();
            } catch (BundleException stop) {
                LOG.error("node: cannot stop the framework: {}", stop.getMessage());
            }
        });
    }
}
