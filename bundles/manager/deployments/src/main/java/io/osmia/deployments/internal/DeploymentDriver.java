package io.osmia.deployments.internal;

import io.grpc.Context;
import io.osmia.api.notification.Problem;
import io.osmia.model.TaskFacts;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's loop for deployments. It alone writes their records, so all its methods are for one thread. A deployment is advanced
 * at short intervals while its timers run or are not stored yet; otherwise it sleeps until the next commit, or for a minute while it rests.
 */
public final class DeploymentDriver implements Reactor {

    private static final Duration INTERVAL = Duration.ofMillis(250);
    /** The interval while the verdict rests, or when no service, task or node has changed for {@link #QUIET}. */
    private static final Duration QUIET_INTERVAL = Duration.ofSeconds(2);
    private static final Duration QUIET = Duration.ofSeconds(6);
    /** The excuse of a service that never gets ready ends without a commit. */
    private static final Duration RECHECK_REST = Duration.ofMinutes(1);
    /** A step reads all specs and tasks of the deployment, so the interval grows by these times for each. */
    private static final Duration PER_SERVICE = Duration.ofMillis(5);
    private static final Duration PER_TASK = Duration.ofNanos(200_000);
    /** A longer gap between two steps means that this manager was paused, and does not count for timers. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(30);
    /** How long the deployments of a stack outlive its last service, for clients that still wait. */
    private static final Duration LINGER = Duration.ofMinutes(10);

    private final DeploymentParts parts;
    private final Consumer<List<Problem>> problems;
    private final Consumer<String> recordChanged;
    private final UpdateDeadlines updates;
    private final RouteWatch routes;

    // All three by the key of a deployment that is under way or has a problem.
    private final SortedMap<String, DeploymentRun> runs = new TreeMap<>();
    private final DeadlineQueue due = new DeadlineQueue();
    /** Lacks the deployments that sleep. */
    private final SortedMap<String, Instant> lastStep = new TreeMap<>();

    private Instant quietFrom = Instant.MIN;
    private @Nullable Instant cleanUpAt;
    private @Nullable List<Problem> reported;

    /** @param recordChanged gets the key of each deployment whose record may have changed */
    public DeploymentDriver(DeploymentParts parts, Consumer<List<Problem>> problems, Consumer<String> recordChanged) {
        this.parts = parts;
        this.problems = problems;
        this.recordChanged = recordChanged;
        this.updates = new UpdateDeadlines(parts);
        this.routes = new RouteWatch(parts);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.SERVICES, Table.TASKS, Table.NODES, Table.RESOURCES);
    }

    @Override
    public void start(View first, Instant now) {
        parts.access().store().update(parts.access().term(), Tx::version); // waits for this loop's earlier writes
        View view = parts.view();
        runs.clear();
        lastStep.clear();
        due.clear();
        updates.start(view, now);
        routes.start(view, now);
        for (StoredDeployment stored : DeploymentRecords.all(view)) {
            String key = DeploymentRecords.of(stored).key();
            recordChanged.accept(key);
            if (stored.getServicesCount() > 0) {
                runs.put(key, new DeploymentRun(parts, stored));
                wake(key, now);
            }
        }
        // A leader may have ended between the writes of a deployment and its record.
        parts.writeAll(DeploymentRecords.removing(DeploymentRecords.WRITES.keys(view).stream()
                .filter(key -> DeploymentRecords
                        .ofWrite(key).read(view).filter(stored -> !stored.getDeployment().hasEnded()).isEmpty())
                .toList()));
        cleanUpAt = now.plus(LINGER);
    }

    /** Stores a deployment as the current caller, and makes the writes that need not wait. */
    public Deployment submit(SubmitDeploymentRequest request) {
        // An earlier deployment passes its rollback on only if nothing else has superseded it.
        advanceStack(request.getStack());
        DeploymentRun run = run(new Submissions(parts, ConcurrentDeployments.separate(parts.view(), request)).store());
        runs.keySet().removeIf(key -> new DeploymentRecords(key).read(parts.view()).isEmpty());
        Context.ROOT.run(() -> {
            // These are the stored writes, so a repeated request ends nothing.
            List<ServiceWrite> wanted = List.copyOf(
                    DeploymentRecords.of(run.present()).writes(parts.view(), DeploymentRecords.Queue.FORWARD).values());
            runs.values().stream().filter(other -> other.present().getSequence() < run.present().getSequence())
                    .forEach(other -> other.giveWay(wanted));
            run.advance(0);
        });
        advanceStack(request.getStack());
        return run.present().getDeployment();
    }

    private void advanceStack(String stack) {
        Context.ROOT
                .run(() -> runs.values().stream().filter(run -> run.present().getDeployment().getStack().equals(stack))
                        .forEach(run -> run.advance(0)));
    }

    /** The caller has to own the stack. */
    public Deployment cancel(Deployment deployment, String reason) {
        DeploymentRun run = run(DeploymentRecords.of(deployment.getStack(), deployment.getId()));
        Context.ROOT.run(() -> run.cancel(reason));
        return run.present().getDeployment();
    }

    private DeploymentRun run(DeploymentRecords records) {
        return runs.computeIfAbsent(records.key(),
                _ -> new DeploymentRun(parts, records.read(parts.view()).orElseThrow()));
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task) {
                updates.taskChanged(commit.after(), task, now);
                if (task.getStatus().getStateValue() > TaskState.RUNNING_VALUE && TaskFacts.isWanted(task)) {
                    runs.values().forEach(run -> run.taskEnded(task));
                }
            } else if (change.object() instanceof Resource resource) {
                DeploymentRecords.DEPLOYMENTS.key(resource).ifPresent(recordChanged);
            } else if (change.object() instanceof Service service) {
                routes.serviceChanged(commit.after(), service.getId(), now);
                if (cleanUpAt == null && commit.after().get(Table.SERVICES, service.getId()) == null) {
                    cleanUpAt = now.plus(LINGER);
                }
            }
        }
        if (commit.changes().stream().anyMatch(change -> !(change.object() instanceof Resource))) {
            if (now.isAfter(quietFrom)) {
                lastStep.keySet().forEach(key -> due.set(key, now.plus(INTERVAL)));
            }
            quietFrom = now.plus(QUIET);
        }
        runs.keySet().forEach(key -> wake(key, now));
    }

    private void wake(String key, Instant now) {
        if (runs.get(key) instanceof DeploymentRun run && lastStep.putIfAbsent(key, now) == null) {
            List<ServiceProgress> services = run.present().getServicesList();
            due.set(key,
                    now.plus(run.rests() || now.isAfter(quietFrom) ? QUIET_INTERVAL : INTERVAL)
                            .plus(PER_SERVICE.multipliedBy(services.size()))
                            .plus(PER_TASK.multipliedBy(services.stream().mapToLong(ServiceProgress::getDone).sum())));
        }
    }

    @Override
    public void tick(Instant now) {
        updates.tick(now);
        routes.tick(now);
        if (cleanUpAt != null && !now.isBefore(cleanUpAt)) {
            cleanUp(now);
        }
        due.takeAllDue(now).forEach(key -> step(key, now));
        runs.values().removeIf(run -> run.present().getServicesCount() == 0);
        List<Problem> found =
                Stream.concat(runs.values().stream().flatMap(run -> DeploymentProblems.of(run.present()).stream()),
                        routes.problems()).toList();
        if (!found.equals(reported)) {
            reported = found;
            problems.accept(found);
        }
    }

    private void step(String key, Instant now) {
        Instant last = lastStep.remove(key);
        if (last == null) {
            wake(key, now);
        } else if (runs.get(key) instanceof DeploymentRun run) {
            StoredDeployment before = run.present();
            run.advance(Math.min(Duration.between(last, now).toMillis(), LONGEST_GAP.toMillis()));
            if (!run.present().equals(before) || run.isUnsaved()) {
                wake(key, now);
            } else if (run.rests()) {
                due.set(key, now.plus(RECHECK_REST));
            }
        }
    }

    /** Removes the deployments of stacks that have no services. */
    private void cleanUp(Instant now) {
        View view = parts.view();
        Set<String> stacks = DeploymentRecords.stacks(view);
        Instant longAgo = parts.access().clock().now().minus(LINGER);
        cleanUpAt = null;
        for (StoredDeployment stored : DeploymentRecords.all(view)) {
            Deployment deployment = stored.getDeployment();
            if (stacks.contains(deployment.getStack())) {
                continue;
            }
            if (deployment.hasEnded() && Times.of(deployment.getEnded()).isBefore(longAgo)) {
                parts.writeAll(DeploymentRecords.of(stored).removal(view));
                runs.remove(DeploymentRecords.of(stored).key());
            } else {
                cleanUpAt = now.plus(LINGER);
            }
        }
    }

    @Override
    public @Nullable Instant deadline() {
        return Stream.of(due.first(), updates.deadline(), routes.deadline(), cleanUpAt).filter(Objects::nonNull)
                .min(Comparator.naturalOrder()).orElse(null);
    }
}
