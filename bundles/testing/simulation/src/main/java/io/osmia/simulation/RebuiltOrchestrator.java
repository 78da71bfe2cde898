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
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an orchestrator's memory decides nothing (rule 3.8). Whenever it has answered a state of the store in full, and nobody else has
 * written meanwhile, an orchestrator that is rebuilt after each commit answers the same state. Both must come to the same result. One that
 * is rebuilt from that result must have nothing to do, and no earlier deadline.
 */
final class RebuiltOrchestrator implements Reconciler {

    private final Reconciler running;
    private final Supplier<Reconciler> rebuilt;
    private final Clock clock;
    private long delivered;
    private long checked = -1;
    private boolean wrote;
    /** The state after the last write of others, and when the running orchestrator began to answer it. */
    private @Nullable View question;
    private Instant asked = Instant.MIN;
    private long ownVersion = -1;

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
        question = null;
        running.start(view, now);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        delivered = commit.after().version();
        running.commit(commit, now);
    }

    @Override
    public Result decide(View view, Instant now) {
        if (view.version() != ownVersion || !now.equals(asked)) {
            // Before it has got all commits, the running orchestrator knows less than one that reads the store.
            question = view.version() == delivered ? view : null;
            asked = now;
            ownVersion = view.version();
        }
        Result result = running.decide(view, now);
        wrote |= !result.edits().isEmpty();
        if (!result.more()) {
            if (!wrote && view.version() == delivered && checked != delivered && due(running).isAfter(now)) {
                checked = delivered;
                requireSameAnswer(view, now);
                requireNothingMore(view, now);
            }
            wrote = false;
        }
        return result;
    }

    @Override
    public void written(View view, Instant now) {
        ownVersion = view.version();
        running.written(view, now);
    }

    private void requireSameAnswer(View answer, Instant now) {
        if (!(question instanceof View before) || before.version() == answer.version()) {
            return;
        }
        ForkedStore fork = new ForkedStore(before, clock);
        long version;
        do {
            version = fork.view().version();
            writeFirstDecision(fork, now);
        } while (fork.view().version() != version);
        List<String> own = outline(answer, before);
        List<String> other = outline(fork.view(), before);
        Rules.require(own.equals(other), "an orchestrator that is rebuilt after each commit decides the same",
                other + " in place of " + own);
    }

    private void writeFirstDecision(ForkedStore fork, Instant now) {
        View view = fork.view();
        Reconciler other = rebuilt.get();
        other.start(view, now);
        Result result;
        do {
            result = other.decide(view, now);
            Reconciliation.write(fork, 0, result.edits());
        } while (fork.view().version() == view.version() && (result.more() || !due(other).isAfter(now)));
    }

    /** The states of updates and the wanted tasks. It leaves out the ids of new tasks, which differ between orchestrators. */
    private static List<String> outline(View view, View before) {
        List<String> lines = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            lines.add(service.getId() + " " + service.getUpdateStatus().getState());
            for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
                if (Rules.wanted(task)) {
                    lines.add(String.join(" ", Rules.slot(task), task.getDesiredState().name(),
                            before.get(Table.TASKS, task.getId()) == null ? "new" : task.getId(),
                            "spec " + task.getSpec().hashCode()));
                }
            }
        }
        return lines.stream().sorted().toList();
    }

    private void requireNothingMore(View view, Instant now) {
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
