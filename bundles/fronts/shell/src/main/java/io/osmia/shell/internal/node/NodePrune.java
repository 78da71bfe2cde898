package io.osmia.shell.internal.node;

import io.osmia.client.text.Amount;
import io.osmia.model.NodeSoftware;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.PruneImagesRequest;
import io.osmia.wire.osmia.PulledImage;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "prune", description = "Remove unused images that Osmia has pulled or pushed to the nodes.", footer = {
    "",
    "Volumes and other images are never removed, nor the last ten that were pushed to a repository."})
final class NodePrune extends SessionCommand {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Names, IDs or ID prefixes. Default: all nodes that support it.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--plan", description = "Only show what would be removed, and why the rest stays.")
    private boolean plan;

    NodePrune(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<String> chosen = !nodes.isEmpty() ? nodes
                : session.client().nodes().list().stream()
                        .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
                        .filter(node -> !NodeSoftware.isStock(node))
                        .map(Node::getId)
                        .toList();
        TextTable table = new TextTable("Node", "Image", "Size", "Last used", "Result");
        try {
            EachOf.these(chosen, given -> prune(session.client().nodes().get(given), table));
        } finally {
            table.print(session.out());
        }
    }

    private void prune(Node node, TextTable table) {
        PruneImagesRequest request = PruneImagesRequest.newBuilder().setNodeId(node.getId()).setPlan(plan).build();
        String removed = plan ? "would be removed" : "removed";
        for (PulledImage image : session.machines().pruneImages(request).getImagesList()) {
            String name = image.getNamesList().stream().findFirst().orElse(image.getId());
            table.row(node.getDescription().getHostname(), name.replaceFirst("(@sha256:.{12}).*", "$1"),
                    Amount.size(image.getBytes()),
                    image.hasUsed() ? Age.of(image.getUsed(), session.now()) : "",
                    image.getKept().isEmpty() ? removed : "stays: " + image.getKept());
        }
    }
}
