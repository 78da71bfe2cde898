package io.osmia.plans.internal;

import io.osmia.allocator.Allocators;
import io.osmia.control.calls.StoreAccess;
import io.osmia.orchestrator.queries.Orchestrators;
import io.osmia.roles.Ids;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.scheduler.FormerNodes;
import io.osmia.store.View;
import io.osmia.store.loop.LoopRunner;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.SteppedLoop;
import io.osmia.store.loop.VirtualClock;
import io.osmia.store.machine.ForkedStore;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.PolicyFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Applies changes to a fork of the store, and runs the leader's loops on it until they have nothing left to do. */
final class DryRun {

    /** A fork accepts any term. */
    private static final long TERM = 1;

    private static final int MOST_WARNINGS = 1000;

    private final VirtualClock clock;
    private final ForkedStore store;
    private final LoopRunner loops;
    private final PlanRecorder recorder;
    private final List<PolicyFinding> warnings = new ArrayList<>();
    private final Ids ids;
    private final Runnable timeCheck;

    DryRun(View origin, Instant now, Ids ids, Runnable timeCheck, MemoryLease memory) {
        this.clock = new VirtualClock(now);
        this.store = new ForkedStore(origin, clock);
        this.loops = new LoopRunner(store, clock);
        this.recorder = new PlanRecorder(origin, timeCheck, memory);
        this.ids = ids;
        this.timeCheck = timeCheck;
    }

    void run(List<PlanChange> wanted, PlanChanges changes) {
        // The loops subscribe now and start after the changes, so that a refusal does not pay for their start.
        SteppedLoop recording = loops.addUnstarted("recorder", recorder);
        Scope scope = recorder.scope();
        DryRunPlacement placement = changes.placement();
        Orchestrators.create(ids, placement.rules()).forEach(each -> add("orchestrator", scope.orchestrator(each)));
        SteppedLoop allocator = add("allocator", scope.allocator(Allocators.create()));
        add("scheduler", placement.scheduler(FormerNodes.NONE));
        add("nodes", new HealthyNodes(scope));
        for (int i = 0; i < wanted.size(); i++) {
            timeCheck.run();
            if (i > 0 && wanted.get(i - 1).hasUpdateService()) {
                allocator.step(); // releases the ports that the service has given up, for the next change
            }
            changes.apply(new StoreAccess(store, TERM, clock, ids), wanted.get(i)).stream()
                    .limit(MOST_WARNINGS - warnings.size()).forEach(warnings::add);
            recording.step();
        }
        recorder.changesApplied(store.view());
        if (!wanted.isEmpty()) {
            loops.runUntilIdle();
        }
        loops.stop();
    }

    private SteppedLoop add(String name, Reconciler reconciler) {
        return loops.addUnstarted(name, new Reconciliation(store, TERM, reconciler));
    }

    View view() {
        return store.view();
    }

    List<PolicyFinding> warnings() {
        return warnings;
    }

    Instant now() {
        return clock.now();
    }

    PlanRecorder recorder() {
        return recorder;
    }
}
