package io.osmia.store.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How a reconciler's decisions are written to the store. */
class ReconciliationTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    private final LocalStore store = new LocalStore(() -> NOW);
    private final Scripted scripted = new Scripted();
    private final Reconciliation reconciliation = new Reconciliation(store, 1, scripted);

    /** Creates a task. */
    private record Create(String id) implements Edit {
        @Override
        public void apply(Tx tx) {
            tx.create(Table.TASKS, Task.newBuilder().setId(id).build());
        }

        @Override
        public String describe() {
            return "new task " + id;
        }
    }

    /** A reconciler with scripted decisions, which records the number of tasks in each view. */
    private static final class Scripted implements Reconciler {

        private final Queue<Result> results = new ArrayDeque<>();
        private final List<Integer> seen = new ArrayList<>();
        private final List<Integer> written = new ArrayList<>();

        void decides(boolean more, String... created) {
            results.add(new Result(List.of(created).stream().map(Create::new).toList(), more));
        }

        @Override
        public Set<Table<?>> tables() {
            return Set.of(Table.TASKS);
        }

        @Override
        public void start(View view, Instant now) {
            seen.add(view.count(Table.TASKS));
        }

        @Override
        public void commit(Commit commit, Instant now) {}

        @Override
        public Result decide(View view, Instant now) {
            seen.add(view.count(Table.TASKS));
            return results.isEmpty() ? Result.REST : results.remove();
        }

        @Override
        public void written(View view, Instant now) {
            written.add(view.count(Table.TASKS));
        }

        @Override
        public @Nullable Instant deadline() {
            return null;
        }
    }

    @Test
    void eachPartOfADecisionSeesTheOnesBeforeIt() {
        scripted.decides(true, "a", "b");
        scripted.decides(true);
        scripted.decides(false, "c");
        scripted.decides(false, "d");

        reconciliation.tick(NOW);

        assertThat(scripted.seen).containsExactly(0, 2, 2);
        assertThat(scripted.written).containsExactly(2, 3);
    }

    @Test
    void anEditThatIsRefusedDoesNotDisturbTheOthers() {
        scripted.decides(false, "a", "a", "b");

        reconciliation.tick(NOW);

        assertThat(store.view().find(Table.TASKS, By.ALL)).extracting(Task::getId).containsExactly("a", "b");
        assertThat(scripted.written).containsExactly(2);
    }

    @Test
    void aRefusalThatPassesIsThrownForTheLoopToBeginAnew() {
        store.requireTerm(2);
        scripted.decides(true, "a");

        assertThatThrownBy(() -> reconciliation.tick(NOW))
                .isInstanceOfSatisfying(StoreException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(StoreException.Reason.LOST_LEADERSHIP));

        assertThat(scripted.written).isEmpty();
        assertThat(store.view().count(Table.TASKS)).isZero();
    }

    /** A store whose write of a batch times out, although the batch is committed later. */
    private static final class Slow implements Store {

        private final LocalStore log = new LocalStore(() -> NOW);
        private final Queue<List<Consumer<Tx>>> underWay = new ArrayDeque<>();

        @Override
        public View view() {
            return log.view();
        }

        @Override
        public Subscription subscribe(String name, int capacity) {
            return log.subscribe(name, capacity);
        }

        @Override
        public <R> R update(long term, Function<Tx, R> body) {
            while (!underWay.isEmpty()) {
                log.batch(term, underWay.remove());
            }
            return log.update(term, body);
        }

        @Override
        public <R> CompletableFuture<R> submit(long term, Function<Tx, R> body) {
            return CompletableFuture.completedFuture(update(term, body));
        }

        @Override
        public List<@Nullable StoreException> batch(long term, List<Consumer<Tx>> steps) {
            underWay.add(steps);
            return Collections.nCopies(steps.size(), new StoreException(StoreException.Reason.OUTCOME_UNKNOWN));
        }
    }

    @Test
    void itBeginsAnewWithWhatIsStillOnItsWayIntoTheLog() {
        Slow slow = new Slow();
        Reconciliation impatient = new Reconciliation(slow, 1, scripted);
        scripted.decides(false, "a", "b");
        assertThatThrownBy(() -> impatient.tick(NOW)).isInstanceOf(StoreException.class);
        assertThat(slow.view().count(Table.TASKS)).isZero();

        impatient.start(slow.view(), NOW);

        assertThat(scripted.seen).containsExactly(0, 2);
    }
}
