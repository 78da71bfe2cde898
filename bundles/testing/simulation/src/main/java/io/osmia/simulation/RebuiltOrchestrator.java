package io.osmia.simulation;

import io.osmia.orchestrator.internal.slot.RolloutRecords;
import io.osmia.roles.Clock;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.Result;
import io.osmia.store.machine.ForkedStore;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an orchestrator's memory decides nothing (rule 3.8). After each commit to which it has no more answer, another one is built
 * from the store. That one must have nothing to do either, and no earlier deadline.
 */
final class RebuiltOrchestrator implements Reconciler {

    private final Reconciler running;
    private final Supplier<Reconciler> rebuilt;
    private final Clock clock;
    private long delivered;
    private long checked = -1;
    private boolean wrote;

    /** @param rebuilt makes an orchestrator with ids of its own */
    RebuiltOrchestrator(Reconciler running, Supplier<Reconciler> rebuilt, Clock clock) {
        this.running = running;
        this.rebuilt = rebuilt;
        this.clock = clock;
    }

    @Override
    public Set<Table<?>> tables() {
        return running.tables();
    }

    @Override
    public void start(View view, Instant now) {
        delivered = view.version();
        running.start(view, now);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        delivered = commit.after().version();
        running.commit(commit, now);
    }

    @Override
    public Result decide(View view, Instant now) {
        Result result = running.decide(view, now);
        wrote |= !result.edits().isEmpty();
        if (!result.more()) {
            if (!wrote && view.version() == delivered && checked != delivered && due(running).isAfter(now)) {
                checked = delivered;
                compare(view, now);
            }
            wrote = false;
        }
        return result;
    }

    private void compare(View view, Instant now) {
        ForkedStore fork = new ForkedStore(view, clock);
        Reconciler other = rebuilt.get();
        other.start(view, now);
        Result result;
        do {
            result = other.decide(view, now);
            for (Edit edit : result.edits()) {
                Reconciliation.write(fork, 0, List.of(edit));
                Rules.require(decisions(fork.view()).equals(decisions(view)),
                        "an orchestrator that is rebuilt from the store decides nothing more", edit.describe());
            }
        } while (result.more() || !due(other).isAfter(now));
        Rules.require(!due(other).isBefore(due(running)),
                "an orchestrator that is rebuilt from the store has no earlier deadline", due(other));
    }

    /** Leaves out what the other loops clear away too: stopped tasks, and all that a removed service has left. */
    private static List<Object> decisions(View view) {
        List<Object> decided = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            decided.add(service);
            decided.add(RolloutRecords.ROLLOUTS.get(view, service.getId()));
            decided.add(RecordKind.STAGED_UPDATE.get(view, service.getId()));
            view.find(Table.TASKS, By.service(service.getId())).stream().filter(Rules::wanted).forEach(decided::add);
        }
        return decided;
    }

    private static Instant due(Reconciler reconciler) {
        return Objects.requireNonNullElse(reconciler.deadline(), Instant.MAX);
    }

    @Override
    public @Nullable Instant deadline() {
        return running.deadline();
    }
}
