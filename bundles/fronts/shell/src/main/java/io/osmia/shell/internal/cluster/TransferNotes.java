package io.osmia.shell.internal.cluster;

import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TransferMeter;
import io.osmia.wire.osmia.ListTransfersRequest;
import io.osmia.wire.osmia.Transfer;
import io.osmia.wire.osmia.TransfersGrpc;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The lines of {@code osmia status} about images and plugins that are being copied. */
final class TransferNotes {

    /** Only the leader answers, and the status is needed most when the leader hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** Shorter pauses are usual on a slow link. */
    private static final long IDLE_SECONDS = 10;

    private TransferNotes() {}

    /** Empty if the leader runs SwarmKit or does not answer in time, and for a deployer. */
    static List<Transfer> ask(NodeConnection session) {
        try {
            return TransfersGrpc.newBlockingStub(session.client().channel()).withDeadlineAfter(TIMEOUT)
                    .listTransfers(ListTransfersRequest.getDefaultInstance()).getTransfersList();
        } catch (StatusRuntimeException e) {
            return List.of();
        }
    }

    static List<String> lines(List<Transfer> transfers, List<Node> nodes) {
        Map<String, String> names = nodes.stream().collect(Collectors.toMap(Node::getId, NodeName::of));
        return transfers.stream().map(transfer -> line(transfer, names)).sorted().toList();
    }

    private static String line(Transfer transfer, Map<String, String> names) {
        String nodeId = transfer.getNodeId();
        String place = nodeId.isEmpty() ? "leader" : "node " + names.getOrDefault(nodeId, nodeId);
        String amount = TransferMeter.amount(transfer.getCopiedBytes(), transfer.getTotalBytes());
        String pause =
                transfer.getIdleSeconds() < IDLE_SECONDS ? "" : "; nothing for " + transfer.getIdleSeconds() + " s";
        return place + ": " + transfer.getKind() + ", " + amount + " copied" + pause;
    }
}
