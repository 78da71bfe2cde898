package io.osmia.control.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTest {

    @Test
    void aBurstIsKeptWholeOnlyForAMinute() {
        History history = new History(64 << 20, 0);
        Task large = Task.newBuilder().setId("x".repeat(1_000_000)).build();
        for (int version = 1; version <= 20; version++) {
            history.add(version, List.of(new Change<>(Table.TASKS, Change.Kind.CREATE, large, null)));
        }
        assertThat(history.start()).isZero();

        history.trim(Instant.now().plusSeconds(60));
        assertThat(history.start()).isEqualTo(12);
    }
}
