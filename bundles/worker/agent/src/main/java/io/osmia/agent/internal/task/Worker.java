package io.osmia.agent.internal.task;

import io.osmia.agent.TaskFreezes;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.probes.TaskPort;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.Clock;
import io.osmia.roles.loops.RunningTime;
import io.osmia.settings.OneOffJobs;
import io.osmia.templates.TaskData;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All tasks of this node (rule 6.12). Resumes the tasks of the journal, then follows the assignments. Until the first
 * complete list has arrived it removes nothing that the manager has not mentioned.
 */
public final class Worker implements ExecutorRegistry.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final Duration RELEASE = Duration.ofSeconds(2);

    /** How long a task waits for a secret or config before it says so, in retry intervals. */
    private static final int PAYLOAD_TIMEOUT = 10;

    private final TaskJournal journal;
    private final TaskHost host;
    private final PayloadCache payloads;
    private final RunnerContext context;
    private final SecretRenewals renewals;
    private final Strays strays;
    private final FrozenTasks freezes;
    private final DepartureTimeouts departure;
    private final Map<String, TaskRunner> runners = new ConcurrentSkipListMap<>();
    private final Object assigning = new Object();
    // the following are guarded by assigning
    private final Set<TaskRunner> held = new HashSet<>();
    private final SlotRunners slots = new SlotRunners();
    /** Whether a manager has sent tasks. Until then the desired states in the journal may be outdated. */
    private boolean informed;
    private boolean complete;
    private boolean frozen;
    private boolean deferred;

    /**
     * How long to wait for an executor's tasks when it leaves.
     *
     * @param ending time for calls that stop or remove a workload; the next executor resumes them
     * @param returning time for interrupted calls to return
     */
    record DepartureTimeouts(Duration ending, Duration returning) {

        static final DepartureTimeouts DEFAULT = new DepartureTimeouts(Duration.ofMillis(400), Duration.ofMillis(400));
    }

    public Worker(
            TaskData.Node node, TaskJournal journal, TaskHost host, Reports reports, Clock clock,
            Duration retry) {
        this(node, journal, host, reports, clock, retry, CrashPoint.Watcher.NOBODY, DepartureTimeouts.DEFAULT);
    }

    /**
     * @param crash told of each {@link CrashPoint} that a task reaches
     */
    Worker(
            TaskData.Node node,
            TaskJournal journal,
            TaskHost host,
            Reports reports,
            Clock clock,
            Duration retry,
            CrashPoint.Watcher crash,
            DepartureTimeouts departure) {
        this.journal = journal;
        this.host = host;
        this.departure = departure;
        this.payloads = new PayloadCache(retry.multipliedBy(PAYLOAD_TIMEOUT));
        this.context = new RunnerContext(
                node, journal, host, payloads, reports, clock, retry,
                new RunnerPermit.Queues(departure.returning()), crash, this::predecessor, this::mayStart,
                id -> runners.get(id) instanceof TaskRunner runner && !runner.ending(), this::ended);
        this.renewals = new SecretRenewals(context);
        this.freezes = new FrozenTasks(context, runners);
        this.strays = new Strays(context, runners.keySet(), this::removeStray);
    }

    /** Starts no workload before the first complete list, since the journal may be that of another machine (rule 6.4.11). */
    public void deferStarts() {
        synchronized (assigning) {
            deferred = true;
        }
    }

    private boolean mayStart() {
        synchronized (assigning) {
            return complete || !deferred;
        }
    }

    /** Resumes the tasks of the journal. */
    public void start() throws IOException {
        // Must come first: a task that starts before its executor arrives relies on being notified.
        host.executors().listen(this);
        host.volumes().within(new WorkerVolumeUsers(payloads, this::hasEnded, this::runningWith));
        synchronized (assigning) {
            for (JournalEntry entry : journal.load()) {
                TaskRunner runner = new TaskRunner(entry, true, context);
                runners.put(runner.id(), runner);
                slots.add(runner);
                if (entry.assigned()) {
                    runner.start();
                } else {
                    // The removal of this task was in progress. It continues when the manager has sent its assignments.
                    held.add(runner);
                }
            }
        }
        freezes.resume();
    }

    /**
     * The status of every task, with the reason why it waits, to be reported again after each registration (rule
     * 6.11.11).
     */
    public Map<String, TaskStatus> statuses() {
        Map<String, TaskStatus> statuses = new TreeMap<>();
        runners.forEach((id, runner) -> statuses.put(id, runner.explained()));
        return statuses;
    }

    /**
     * Takes a complete list of assignments: tasks that it does not name are removed (rule 6.12.4). Removals in it are
     * ignored.
     */
    public void assign(Collection<AssignmentChange> changes) {
        synchronized (assigning) {
            if (frozen) {
                return;
            }
            payloads.assign(changes);
            renewals.assigned(changes, runners.values());
            host.volumes().assign(changes, true);
            Set<String> named = new HashSet<>();
            for (AssignmentChange change : changes) {
                if (change.getAction() == AssignmentAction.UPDATE && change.getAssignment().hasTask()) {
                    named.add(change.getAssignment().getTask().getId());
                    update(change.getAssignment().getTask());
                }
            }
            runners.forEach((id, runner) -> {
                if (!named.contains(id)) {
                    runner.remove();
                }
            });
            held.forEach(TaskRunner::start);
            held.clear();
            complete = true;
        }
        strays.search();
    }

    /** Takes an incremental change of the assignments. */
    public void update(Collection<AssignmentChange> changes) {
        synchronized (assigning) {
            if (frozen) {
                return;
            }
            payloads.update(changes);
            renewals.assigned(changes, runners.values());
            host.volumes().assign(changes, false);
            for (AssignmentChange change : changes) {
                if (!change.getAssignment().hasTask()) {
                    continue;
                }
                Task task = change.getAssignment().getTask();
                if (change.getAction() == AssignmentAction.UPDATE) {
                    update(task);
                } else if (runners.get(task.getId()) instanceof TaskRunner runner) {
                    runner.remove();
                }
            }
        }
    }

    private void update(Task task) {
        informed = true;
        TaskRunner runner = runners.get(task.getId());
        if (runner != null) {
            runner.update(task);
        } else if (TaskJournal.holds(task.getId())) {
            TaskRunner added = new TaskRunner(new JournalEntry(task, true, null, null), false, context);
            runners.put(added.id(), added);
            strays.added(added.id());
            slots.add(added);
            added.start();
        } else {
            LOG.error("the manager assigned a task whose id {} is not a valid file name; this node does not run it",
                    task.getId());
        }
    }

    /** The workloads of this node that the executor knows. */
    List<TaskHandle> list(InstalledExecutor executor, Duration bound) throws ExecutorException, InterruptedException {
        return strays.list(executor, bound);
    }

    /** Workloads that an executor of that kind has to recover. */
    List<Held> held(String kind) {
        List<Held> held = new ArrayList<>();
        for (TaskRunner runner : runners.values()) {
            runner.handle()
                    .filter(handle -> handle.executorKind().equals(kind))
                    .filter(handle -> !hasEnded(runner))
                    .ifPresent(handle -> held.add(new Held(runner.task(), handle, runs(runner) && !runner.ending())));
        }
        return held;
    }

    /**
     * A workload to recover.
     *
     * @param runs whether it is starting or running, and is meant to
     */
    record Held(Task task, TaskHandle handle, boolean runs) {}

    RunnerContext context() {
        return context;
    }

    private void removeStray(TaskHandle handle) {
        synchronized (assigning) {
            if (frozen || runners.containsKey(handle.taskId())) {
                return;
            }
            LOG.info("task {} is not known to the manager, its workload is removed", handle.taskId());
            Task bare = Task.newBuilder().setId(handle.taskId()).build();
            TaskRunner runner = new TaskRunner(new JournalEntry(bare, true, handle, null), false, context);
            runners.put(runner.id(), runner);
            strays.added(runner.id());
            runner.remove();
            runner.start();
        }
    }

    @Override
    public void arrived(InstalledExecutor executor) {
        runners.values().forEach(TaskRunner::executorArrived);
        boolean known;
        synchronized (assigning) {
            known = complete;
        }
        if (known) {
            strays.search();
        }
    }

    @Override
    public void departed(InstalledExecutor executor) {
        long begun = RunningTime.nanos();
        try {
            runners.values().forEach(runner -> runner.executorDeparts(executor));
            awaitRelease(executor, begun + departure.ending().toNanos());
            runners.values().forEach(runner -> runner.executorDepartsNow(executor));
            long deadline = begun + departure.ending().plus(departure.returning()).toNanos();
            if (!awaitRelease(executor, deadline)) {
                runners.values().forEach(runner -> runner.abandon(executor));
                awaitRelease(executor, deadline + departure.returning().toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until no task uses the executor; false when some still do at the deadline (nano time). */
    private boolean awaitRelease(InstalledExecutor executor, long deadline) throws InterruptedException {
        boolean released = true;
        for (TaskRunner runner : runners.values()) {
            released &= runner.awaitRelease(executor, deadline);
        }
        return released;
    }

    private void ended(TaskRunner runner) {
        if (runner.removed()) {
            runners.remove(runner.id(), runner);
            synchronized (assigning) {
                slots.remove(runner);
            }
        }
    }

    /**
     * The id of a task in the same slot that is to end and still runs (rule 6.14.9). Tasks do not carry the update
     * order, but only a start-first update leaves the former task wanted. The lock keeps this from seeing half of a
     * list of assignments.
     */
    private Optional<String> predecessor(Task task) {
        synchronized (assigning) {
            return slots.of(task).stream()
                    .filter(other -> runs(other) && (other.ending() || !informed))
                    .map(TaskRunner::id)
                    .findFirst();
        }
    }

    /** The handle for reading the output of a task. */
    public Optional<TaskHandle> handle(String taskId) {
        TaskRunner runner = runners.get(taskId);
        return runner == null ? Optional.empty() : runner.handle();
    }

    /** Empty unless the task is one of {@code stack run}. */
    public Optional<OneOffTask> oneOff(String taskId) {
        return Optional.ofNullable(runners.get(taskId)).filter(runner -> OneOffJobs.is(runner.task().getSpec()))
                .map(OneOffTask::new);
    }

    public Optional<TaskPort> port(String taskId, int number) {
        return Optional.ofNullable(runners.get(taskId))
                .map(runner -> new TaskPort(runner.task(), () -> runner.status().getContainer(), host.networks(),
                        number));
    }

    public boolean knows(String taskId) {
        return runners.containsKey(taskId);
    }

    /** Ids of the tasks of a service, in order. */
    public List<String> tasksOf(String serviceId) {
        return runners.values().stream()
                .filter(runner -> runner.task().getServiceId().equals(serviceId))
                .map(TaskRunner::id)
                .toList();
    }

    /** All tasks of this node, in the order of their ids. */
    public List<Task> tasks() {
        return runners.values().stream().map(TaskRunner::task).toList();
    }

    /** @param engineLost called when the processes of a task are gone, and its engine does not answer */
    public ProcessWatch processWatch(Path proc, Runnable engineLost) {
        return new ProcessWatch(proc, context, runners, engineLost);
    }

    public TaskFreezes freezes() {
        return freezes;
    }

    public ProbeWatch probeWatch() {
        return new ProbeWatch(host, runners);
    }

    /** Accepts no more assignments, and reports that no task may get traffic. Returns the tasks that run. */
    public List<Task> withdrawAll() {
        synchronized (assigning) {
            frozen = true;
        }
        runners.values().forEach(runner -> runner.withdraw(Withdrawal.SHUTDOWN, true));
        return runners.values().stream().filter(Worker::runs).map(TaskRunner::task).toList();
    }

    /** The tasks of services that are starting or running, each with its current status. */
    public List<Task> evictable() {
        return runners.values().stream()
                .filter(runner -> runs(runner) && !runner.task().getServiceId().isEmpty())
                .map(runner -> runner.task().toBuilder().setStatus(runner.status()).build())
                .toList();
    }

    public void evict(String taskId) {
        if (runners.get(taskId) instanceof TaskRunner runner) {
            runner.evict();
        }
    }

    /** How many workloads are starting or running. */
    public int running() {
        return (int) runners.values().stream().filter(Worker::runs).count();
    }

    private boolean hasEnded(String taskId) {
        @Nullable TaskRunner runner = runners.get(taskId);
        return runner == null || hasEnded(runner);
    }

    private List<String> runningWith(String volumeId) {
        return runners.values().stream()
                .filter(Worker::runs)
                .filter(runner -> runner.task().getVolumesList().stream()
                        .anyMatch(volume -> volume.getId().equals(volumeId)))
                .map(TaskRunner::id)
                .toList();
    }

    private static boolean runs(TaskRunner runner) {
        int state = runner.status().getStateValue();
        return state >= TaskState.STARTING_VALUE && state <= TaskState.RUNNING_VALUE;
    }

    /**
     * Accepts no more assignments, and stops every workload; removals that an earlier run began are completed.
     * Workloads that still run after two thirds of the time are killed, whatever their grace period; false when some
     * still run in the end.
     */
    public boolean stopAll(Duration bound) {
        synchronized (assigning) {
            frozen = true;
            held.forEach(TaskRunner::remove);
            held.forEach(TaskRunner::start);
            held.clear();
        }
        runners.values().forEach(TaskRunner::stop);
        Duration last = bound.dividedBy(3);
        if (allEnded(bound.minus(last))) {
            return true;
        }
        runners.values().stream().filter(runner -> !hasEnded(runner)).forEach(TaskRunner::terminate);
        return allEnded(last);
    }

    /**
     * Accepts no more assignments, and removes every task with every trace of it (rule 6.11.14). Workloads get half of
     * the time to stop by themselves; false when some task is left in the end, whose removal then continues.
     */
    public boolean leave(Duration bound) {
        long deadline = RunningTime.nanos() + bound.toNanos();
        stopAll(bound.dividedBy(2));
        runners.values().forEach(TaskRunner::remove);
        return awaitRemovals(Duration.ofNanos(Math.max(0, deadline - RunningTime.nanos())));
    }

    private static boolean hasEnded(TaskRunner runner) {
        return TaskMachine.ended(runner.status().getState()) || runner.removed();
    }

    private boolean allEnded(Duration bound) {
        return all(bound, (runner, deadline) -> runner.await(Worker::hasEnded, deadline));
    }

    /** Waits until the tasks that are being removed are gone; false when some are left after that time. */
    public boolean awaitRemovals(Duration bound) {
        return all(bound, (runner, deadline) -> !runner.removing() || runner.awaitEnd(deadline));
    }

    @FunctionalInterface
    private interface Settling {
        boolean await(TaskRunner runner, long deadline) throws InterruptedException;
    }

    private boolean all(Duration bound, Settling settling) {
        long deadline = RunningTime.nanos() + bound.toNanos();
        try {
            for (TaskRunner runner : runners.values()) {
                if (!settling.await(runner, deadline)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Releases all workloads, which keep running. */
    @Override
    public void close() {
        host.executors().forget(this);
        freezes.close();
        renewals.close();
        runners.values().forEach(TaskRunner::close);
        synchronized (assigning) {
            // The runners of held tasks were never started, but close waits for every runner to end. Started now, they
            // end at once.
            held.forEach(TaskRunner::start);
            held.clear();
        }
        long deadline = RunningTime.nanos() + RELEASE.toNanos();
        try {
            for (TaskRunner runner : runners.values()) {
                if (!runner.awaitEnd(deadline)) {
                    LOG.warn("task {}: an operation on it has not ended in time; the node stops without waiting for it",
                            runner.id());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
