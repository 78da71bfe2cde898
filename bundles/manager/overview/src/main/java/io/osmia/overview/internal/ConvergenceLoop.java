package io.osmia.overview.internal;

import io.grpc.Status;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.ServiceRecords;
import io.osmia.store.Store;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Evaluates the watched services that commits have touched, once for all calls that watch the same service. An evaluation reads all
 * tasks of a service, so the loop rests after each round, and the commits of that time share the next round.
 */
final class ConvergenceLoop {

    static final Status STOPPING =
            Status.UNAVAILABLE.withDescription("this manager is stopping: ask another one, or try again");

    private static final int QUEUED_COMMITS = 10_000;

    /** How long a cancelled call may stay in the list while no commit arrives. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private static final Duration SHORTEST_REST = Duration.ofMillis(20);
    private static final Duration LONGEST_REST = Duration.ofSeconds(1);

    /** The rest is this many times as long as the round, which keeps the loop at 5% of a core. */
    private static final int REST_FACTOR = 19;

    private final Store store;
    private final PlacementRules placement;
    private final DirtyCheck dirtyCheck;
    private final Subscription commits;

    /** The calls by the id of their service. Only the loop's thread uses this map and the next set. */
    private final Map<String, List<ConvergenceCall>> calls = new HashMap<>();

    private final Set<String> touched = new HashSet<>();

    // all below: guarded by this
    private final List<ConvergenceCall> added = new ArrayList<>();
    private boolean ended;

    private ConvergenceLoop(Store store, PlacementRules placement) {
        this.store = store;
        this.placement = placement;
        this.dirtyCheck = new DirtyCheck((wanted, node) -> placement.check(wanted, node) != PlacementRules.Match.NO);
        this.commits = store.subscribe("convergence", QUEUED_COMMITS);
        commits.wakeFor(Set.of(Table.SERVICES, Table.TASKS, Table.NODES));
    }

    static ConvergenceLoop start(Store store, PlacementRules placement, ConvergenceCall first) {
        ConvergenceLoop loop = new ConvergenceLoop(store, placement);
        loop.add(first);
        Thread.ofVirtual().name("convergence").start(loop::run);
        return loop;
    }

    /** Returns false if the loop has ended. */
    synchronized boolean add(ConvergenceCall call) {
        if (!ended) {
            added.add(call);
            commits.wake();
        }
        return !ended;
    }

    void stop() {
        commits.close();
    }

    private void run() {
        Status end = STOPPING;
        try (commits) {
            while (readCommits() && updateCalls()) {
                long start = System.nanoTime();
                View view = store.view();
                touched.forEach(serviceId -> publish(view, serviceId));
                touched.clear();
                Thread.sleep(Duration.ofNanos(Math.clamp(
                        (System.nanoTime() - start) * REST_FACTOR, SHORTEST_REST.toNanos(), LONGEST_REST.toNanos())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            end = Status.INTERNAL.withDescription("the evaluation of convergence failed: " + e).withCause(e);
        }
        synchronized (this) {
            ended = true;
            takeAdded();
        }
        for (List<ConvergenceCall> ofService : calls.values()) {
            for (ConvergenceCall call : ofService) {
                call.fail(end);
            }
        }
    }

    /** Waits for a commit or a new call, and notes the touched services. Returns false when the subscription is closed. */
    private boolean readCommits() throws InterruptedException {
        Duration wait = IDLE;
        while (true) {
            switch (commits.poll(wait)) {
                case null -> {
                    return true;
                }
                case Subscription.Closed() -> {
                    return false;
                }
                case Subscription.Resync _ -> touched.addAll(calls.keySet());
                case Subscription.Committed(var commit) -> commit.changes().forEach(this::note);
            }
            wait = Duration.ZERO;
        }
    }

    private void note(Change<?> change) {
        switch (change.object()) {
            case Service service -> touched.add(service.getId());
            case Task task -> touched.add(task.getServiceId());
            case Node _ -> touched.addAll(calls.keySet());
            default -> {
                // other objects take effect through tasks
            }
        }
    }

    /** Takes in the new calls and drops the ended ones. Returns false, and ends the loop, when no call is left. */
    private boolean updateCalls() {
        calls.values().forEach(ofService -> ofService.removeIf(ConvergenceCall::hasEnded));
        calls.values().removeIf(List::isEmpty);
        synchronized (this) {
            takeAdded();
            touched.retainAll(calls.keySet());
            ended = calls.isEmpty();
            return !ended;
        }
    }

    private synchronized void takeAdded() {
        for (ConvergenceCall call : added) {
            calls.computeIfAbsent(call.serviceId(), id -> new ArrayList<>()).add(call);
            touched.add(call.serviceId());
        }
        added.clear();
    }

    private void publish(View view, String serviceId) {
        List<ConvergenceCall> watching = calls.getOrDefault(serviceId, List.of());
        Service service = view.get(Table.SERVICES, serviceId);
        if (service == null) {
            watching.forEach(
                    call -> call.fail(Status.NOT_FOUND.withDescription("service " + serviceId + " not found")));
            return;
        }
        StagedUpdate staged = ServiceRecords.STAGED_UPDATE.get(view, serviceId);
        ServiceConvergence state = ConvergenceRules.evaluate(
                service,
                view.find(Table.TASKS, By.service(serviceId)).stream()
                        .filter(task -> staged.getPhase() != Phase.STANDBY
                                || TaskRole.of(staged, task) == TaskRole.LIVE)
                        .toList(),
                task -> !dirtyCheck.dirtyOn(service, task, () -> view.get(Table.NODES, task.getNodeId())),
                ConvergenceRules.needsNodes(service) ? view.find(Table.NODES, By.ALL) : List.of(),
                node -> placement.matches(service.getSpec().getTask().getPlacement(), node));
        watching.forEach(call -> call.offer(state));
    }
}
