package io.osmia.shell.internal.events;

import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.Node;
import java.util.HashMap;
import java.util.Map;

/** Names of nodes, each fetched when it first occurs: a cluster may have thousands of nodes, and new ones join. */
final class NodeNameCache {

    private final NodeConnection session;
    private final Map<String, String> names = new HashMap<>();

    NodeNameCache(NodeConnection session) {
        this.session = session;
    }

    void see(Node node) {
        names.put(node.getId(), NodeName.of(node));
    }

    /** The node's name; its id if it has no name, or with {@code --no-resolve}. */
    String name(String id) {
        if (id.isEmpty() || !session.showsNames()) {
            return id;
        }
        if (!names.containsKey(id)) {
            ask(id);
        }
        String name = names.getOrDefault(id, "");
        return name.isEmpty() ? id : name;
    }

    private void ask(String id) {
        try {
            see(session.control().getNode(GetNodeRequest.newBuilder().setNodeId(id).build()).getNode());
        } catch (StatusRuntimeException e) {
            names.put(id, ""); // the node was removed, or the manager cannot answer now; the event shows the id
        }
    }
}
