package io.osmia.shell.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.Transfer;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferNotesTest {

    @Test
    void aLineHasTheNodeTheAmountAndALongPause() {
        Node node =
                Node.newBuilder().setId("id1").setDescription(NodeDescription.newBuilder().setHostname("n1")).build();
        Transfer.Builder transfer = Transfer.newBuilder().setKind("plugin").setCopiedBytes(3 << 19);
        Transfer upload = transfer.build();
        Transfer broken = transfer.setNodeId("id1").setTotalBytes(4 << 20).setIdleSeconds(12).build();
        assertThat(TransferNotes.lines(List.of(broken, upload), List.of(node))).containsExactly(
                "leader: plugin, 1.5 MiB copied", "node n1: plugin, 1.5 of 4.0 MiB copied; nothing for 12 s");
    }
}
