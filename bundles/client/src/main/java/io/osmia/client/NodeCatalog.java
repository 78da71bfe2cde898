package io.osmia.client;

import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.RemoveNodeRequest;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import java.util.function.UnaryOperator;

/** The nodes. For their names, see {@link NodeName}. */
public final class NodeCatalog extends Catalog<Node> {

    private final OsmiaClient client;
    private final Writes<Node, NodeSpec> writes;

    NodeCatalog(OsmiaClient client) {
        super(client, Catalogs::nodes);
        this.client = client;
        this.writes = new Writes<>(client, Catalogs::nodes, Node::getSpec);
    }

    /** Changes the labels, the availability or the role of a node, as {@link WritableCatalog#update} does. */
    public Node update(String reference, UnaryOperator<NodeSpec> change) {
        return writes.update(reference, change,
                (node, spec) -> client.control().updateNode(UpdateNodeRequest.newBuilder()
                        .setNodeId(node.getId())
                        .setNodeVersion(node.getMeta().getVersion())
                        .setSpec(spec)
                        .build()).getNode());
    }

    /** Removes a worker that is down. */
    public void remove(String reference) {
        writes.remove(reference,
                id -> client.control().removeNode(RemoveNodeRequest.newBuilder().setNodeId(id).build()));
    }
}
