package io.osmia.shell.internal.command;

import io.osmia.client.NodeName;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names of nodes by their ids. */
public final class NodeNames {

    private final Map<String, String> names = new TreeMap<>();

    private NodeNames() {}

    /** Lists the nodes, unless {@code --no-resolve} is given. */
    public static NodeNames ask(NodeConnection session) {
        return session.showsNames()
                ? of(session.client().nodes().list())
                : new NodeNames();
    }

    public static NodeNames of(List<Node> nodes) {
        NodeNames known = new NodeNames();
        nodes.forEach(node -> known.names.put(node.getId(), NodeName.of(node)));
        return known;
    }

    public String get(String id) {
        String name = names.getOrDefault(id, "");
        return name.isEmpty() ? id : name;
    }
}
