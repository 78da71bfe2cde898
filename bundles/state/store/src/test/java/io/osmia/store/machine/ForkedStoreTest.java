package io.osmia.store.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.LoopRunner;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.store.loop.VirtualClock;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ForkedStoreTest {

    private static final Instant START = Instant.ofEpochSecond(1_000_000);

    private final VirtualClock clock = new VirtualClock(START);
    private final LocalStore origin = new LocalStore(clock);

    @BeforeEach
    void twoTasks() {
        create(origin, "a");
        create(origin, "b");
    }

    private static Task create(Store store, String id) {
        return store.update(1, tx -> tx.create(Table.TASKS, Task.newBuilder().setId(id).build()));
    }

    private static List<String> ids(Store store) {
        return store.view().find(Table.TASKS, By.ALL).stream().map(Task::getId).toList();
    }

    @Test
    void aForkSharesTheStateAndThenDiverges() {
        ForkedStore fork = new ForkedStore(origin.view(), clock);
        assertThat(fork.view()).isSameAs(origin.view());

        create(origin, "c");
        assertThat(create(fork, "d").getMeta().getVersion().getIndex()).isEqualTo(3);

        assertThat(ids(origin)).containsExactly("a", "b", "c");
        assertThat(ids(fork)).containsExactly("a", "b", "d");
    }

    @Test
    void aTransactionCannotBeForked() {
        assertThatThrownBy(() -> origin.update(1, tx -> new ForkedStore(tx, clock)))
                .hasMessageContaining("only a committed state");
    }

    @Test
    void aRunnerPlaysAReconcilerOnTheForkAlone() {
        ForkedStore fork = new ForkedStore(origin.view(), clock);
        LoopRunner runner = new LoopRunner(fork, clock);
        runner.add("reaper", new HourlyReaper());

        runner.advance(Duration.ofMinutes(90));

        assertThat(ids(fork)).containsExactly("b");
        assertThat(ids(origin)).containsExactly("a", "b");
    }

    /** Removes the first task after each hour. */
    private static final class HourlyReaper implements Reconciler {
        private Instant next = Instant.MAX;

        @Override
        public Set<Table<?>> tables() {
            return Set.of(Table.TASKS);
        }

        @Override
        public void start(View view, Instant now) {
            next = now.plus(Duration.ofHours(1));
        }

        @Override
        public void commit(Commit commit, Instant now) {}

        @Override
        public Result decide(View view, Instant now) {
            if (now.isBefore(next)) {
                return Result.REST;
            }
            start(view, now);
            return Result.of(List.of(new Removal(view.find(Table.TASKS, By.ALL).getFirst().getId())));
        }

        @Override
        public Instant deadline() {
            return next;
        }
    }

    private record Removal(String id) implements Edit {
        @Override
        public void apply(Tx tx) {
            tx.delete(Table.TASKS, id);
        }

        @Override
        public String describe() {
            return "removal of task " + id;
        }
    }
}
