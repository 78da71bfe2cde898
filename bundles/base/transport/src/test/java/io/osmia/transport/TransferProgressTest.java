package io.osmia.transport;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.transport.TransferProgress.Key;
import io.osmia.wire.osmia.Transfer;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TransferProgressTest {

    private Instant now = Instant.EPOCH;
    private final TransferProgress progress = new TransferProgress(() -> 1, () -> now);

    @Test
    void aBrokenTransferIsListedWhileItCanContinue() {
        progress.add(Key.ofImage("n1", "a"), 2);
        progress.add(Key.ofImage("n1", "a"), 3);
        now = now.plus(Reconnection.LIMIT);
        assertThat(progress.list()).containsExactly(
                Transfer.newBuilder().setKind("image").setNodeId("n1").setCopiedBytes(5).setIdleSeconds(180).build());
        now = now.plusSeconds(1);
        assertThat(progress.list()).isEmpty();
    }

    @Test
    void aTransferOfKnownSizeEndsWithItsLastByte() {
        progress.set(Key.ofPlugin("n1", "a"), 4, 9);
        progress.set(Key.ofPlugin("n2", "a"), 4, 9);
        progress.set(Key.ofPlugin("n1", "a"), 9, 9);
        assertThat(progress.list()).extracting(Transfer::getNodeId).containsExactly("n2");
    }

    @Test
    void beyondTheLimitTheLongestIdleTransferIsForgotten() {
        for (int node = 0; node <= 1_000; node++) {
            progress.add(Key.ofImage("n" + node, "a"), 1);
        }
        assertThat(progress.list()).extracting(Transfer::getNodeId).hasSize(1_000).doesNotContain("n0");
    }
}
