package io.osmia.client;

import io.osmia.wire.swarmkit.Node;

/** The name under which users know a node. */
public final class NodeName {

    private NodeName() {}

    /** The name in the node's spec, else its host name. */
    public static String of(Node node) {
        String given = node.getSpec().getAnnotations().getName();
        return given.isEmpty() ? node.getDescription().getHostname() : given;
    }
}
