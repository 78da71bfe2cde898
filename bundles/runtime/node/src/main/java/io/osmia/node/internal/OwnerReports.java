package io.osmia.node.internal;

import io.osmia.roles.NodeOwner;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports to the {@link NodeOwner}, if the node has one. */
record OwnerReports(BundleContext context) {

    private static final Logger LOG = LoggerFactory.getLogger(OwnerReports.class);

    void ready() {
        owner().ifPresent(NodeOwner::ready);
    }

    /**
     * Ends a node that cannot work, so that it does not look like a running one; returns at once. Without an owner, only the
     * node's bundle stops, because the framework belongs to another program.
     */
    void failed(RuntimeException why) {
        LOG.debug("node: cannot start", why);
        String reason = why.getMessage() == null ? why.toString() : why.getMessage();
        owner().ifPresentOrElse(owner -> owner.failed(reason), () -> stopBundle(context.getBundle(), reason));
    }

    private Optional<NodeOwner> owner() {
        return Optional.ofNullable(context.getServiceReference(NodeOwner.class)).map(context::getService);
    }

    /** Uses a separate thread, because the bundle's stop waits for the node's thread. */
    private static void stopBundle(Bundle node, String reason) {
        LOG.error("node: {}; the bundle {} stops, start it to try again", reason, node.getSymbolicName());
        Thread.ofPlatform().name("node-stop").start(() -> {
            try {
                node.stop(Bundle.STOP_TRANSIENT);
            } catch (BundleException e) {
                LOG.error("node: cannot stop its bundle: {}", e.getMessage());
            }
        });
    }
}
