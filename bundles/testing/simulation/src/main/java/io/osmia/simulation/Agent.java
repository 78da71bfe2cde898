package io.osmia.simulation;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.internal.Dispatching;
import io.osmia.model.ContainerTasks;
import io.osmia.model.DataClaims;
import io.osmia.model.ExecutorClaims;
import io.osmia.settings.TaskReadiness;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.Times;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest.TaskStatusUpdate;
import io.osmia.wire.swarmkit.UpdateTaskStatusResponse;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest.VolumeStatusUpdate;
import io.osmia.wire.swarmkit.UpdateVolumeStatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A simulated node: a machine with workloads, and an agent that follows the dispatcher protocol of section 6 of the
 * rules.
 */
final class Agent {

    private static final String KIND = "simulated";

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final SimulatedCluster cluster;
    private final String id;
    private final SortedMap<String, SimulatedTask> jobs = new TreeMap<>();

    /** The task statuses that survive a restart of the agent. */
    private final Map<String, TaskStatus> journal = new TreeMap<>();

    private final Set<String> unreported = new HashSet<>();
    /** The volumes that the manager has assigned to this node, and those that it has asked the node to release. */
    private final Set<String> volumes = new HashSet<>();
    private final Set<String> leaving = new TreeSet<>();
    /** As the engine for new tasks sees it. */
    Disk disk = new Disk();
    private final VolumeReports volumeReports;

    private boolean running;
    private boolean cutOff;

    /** Number of the current connection; messages of earlier connections are ignored. */
    private long connection;

    /** Streams of this connection. */
    private final List<MessageStream<?>> lines = new ArrayList<>();

    private String session = "";
    private String applied = "";
    private boolean applying;
    private boolean reporting;
    private boolean engineFrozen;
    private int failures;

    /** An engine that runs any image and supports networks. */
    private static final EngineDescription ENGINE = EngineDescription.newBuilder()
            .putAllLabels(new ExecutorClaims(KIND, true, Set.of(ExecutorClaims.ANY_IMAGE), Set.of(), true).labels())
            .addPlugins(PluginDescription.newBuilder().setType("Executor").setName(KIND + "@1"))
            .addPlugins(PluginDescription.newBuilder().setType("Network").setName("overlay"))
            .build();

    /** A Docker Engine in swarm mode, without Osmia's agent. */
    static final EngineDescription STOCK = EngineDescription.newBuilder()
            .setEngineVersion("28.5.2")
            .addPlugins(PluginDescription.newBuilder().setType("Network").setName("overlay"))
            .build();

    private NodeDescription description;

    Agent(SimulatedCluster cluster, String id) {
        this.cluster = cluster;
        this.id = id;
        this.volumeReports = new VolumeReports(cluster, this);
        this.description = NodeDescription.newBuilder().setHostname(id).setEngine(ENGINE).build();
    }

    String id() {
        return id;
    }

    boolean running() {
        return running;
    }

    boolean isReachable() {
        return running && !cutOff;
    }

    /** The workloads that run on this machine, including those that the agent or the manager has lost track of. */
    List<Task> workloads() {
        return jobs.values().stream().filter(SimulatedTask::runs).map(SimulatedTask::task).toList();
    }

    Resources resources() {
        return description.getResources();
    }

    /** Whether the job may start: it has its volumes (rule 9.7.8), and its slot is free (rule 6.14.9). */
    boolean admits(SimulatedTask job) {
        return !applying
                && volumes.containsAll(MachineRules.volumes(job.task()))
                && jobs.values().stream().noneMatch(other -> other.mayRun()
                        && other.ending()
                        && Rules.sameSlot(other.task(), job.task()))
                && !waitsForWriter(job.task());
    }

    /** Rule 4.9.7. */
    private boolean waitsForWriter(Task task) {
        DataClaim claim = DataClaims.of(task);
        return claim.getExclusive() && jobs.values().stream().anyMatch(other -> other.isUsing()
                && (other.ending() || claim.getAfterTaskIdsList().contains(other.task().getId()))
                && !Collections.disjoint(Disk.written(task), Disk.written(other.task())));
    }

    void reportVolumes() {
        volumeReports.request();
    }

    /** The ids of the tasks that the agent tracks, including ended tasks. */
    Set<String> tasks() {
        return jobs.keySet();
    }

    void start() {
        if (running) {
            return;
        }
        running = true;
        jobs.forEach((task, job) -> job.recover(journal.getOrDefault(task, job.status())));
        unreported.addAll(jobs.keySet());
        connect();
    }

    /** Kills the agent; its workloads keep running. */
    void kill() {
        running = false;
        disconnect();
        session = "";
        applied = "";
        reporting = false;
        jobs.values().forEach(SimulatedTask::agentEnds);
        volumes.clear();
        leaving.clear();
    }

    void killMachine() {
        kill();
        jobs.values().forEach(SimulatedTask::machineEnds);
    }

    /** The engine stops, and its workloads end with 0. */
    void stopEngine() {
        describeLostEngine();
        List.copyOf(jobs.values()).forEach(SimulatedTask::engineEnds);
    }

    /** The workloads end unseen: their tasks keep their states until the engine is back. */
    void freezeEngine() {
        engineFrozen = true;
        describeLostEngine();
        jobs.values().forEach(SimulatedTask::machineEnds);
    }

    private void describeLostEngine() {
        describe(node -> node
                .setEngine(ENGINE.toBuilder().removePlugins(0).putAllLabels(ExecutorClaims.off(KIND, "stopped"))));
    }

    /** Restarts the node with {@code --executor}. Its tasks go on in the engines that have prepared them. */
    void useEngine(String kind) {
        cluster.history().add("%s uses %s", id, kind);
        boolean ran = running;
        kill();
        disk = disk.in(kind);
        describe(node -> node.setEngine(node.getEngine().toBuilder().putLabels(ContainerTasks.ENGINE_LABEL, kind)));
        if (ran) {
            start();
        }
    }

    /** As the engine of that task sees it. */
    Disk diskOf(Task task) {
        return Objects.requireNonNull(jobs.get(task.getId())).disk();
    }

    boolean isEngineFrozen() {
        return engineFrozen;
    }

    void startEngine() {
        if (engineFrozen) {
            engineFrozen = false;
            List.copyOf(jobs.values()).forEach(job -> job.recover(job.status()));
        }
        describe(node -> node.setEngine(ENGINE));
    }

    /** Kills one of the workloads. */
    void killWorkload() {
        List<SimulatedTask> alive = runningTasks();
        if (running && !alive.isEmpty()) {
            cluster.chance().of(alive).end(1);
        }
    }

    /** Those of {@link #runningTasks()} whose slot has this name. */
    List<SimulatedTask> runningTasks(String slot) {
        return runningTasks().stream().filter(job -> Rules.isCalled(job.task(), slot)).toList();
    }

    /** The tasks whose workloads run. */
    List<SimulatedTask> runningTasks() {
        return jobs.values().stream().filter(SimulatedTask::runs).toList();
    }

    /** Changes the node's description; the agent reports it in a new session. */
    void describe(UnaryOperator<NodeDescription.Builder> change) {
        description = change.apply(description.toBuilder()).build();
        lost(connection);
    }

    /** Drops all messages from and to this node, or ends that. */
    void cutOff(boolean so) {
        cutOff = so;
    }

    private Caller caller() {
        return new Caller(id, "swarm-worker", SimulatedCluster.ID, "192.0.2.7:5000", false);
    }

    private void connect() {
        long mine = ++connection;
        cluster.history().add("  %s connects", id);
        SessionRequest request = SessionRequest.newBuilder()
                .setSessionId(session)
                .setDescription(description)
                .build();
        MessageStream<SessionMessage> line = line(mine, this::heard);
        lines.add(line);
        call(mine, dispatching -> dispatching.session(caller(), request, line, cluster.now()));
        expect(mine, () -> !session.isEmpty() && !applied.isEmpty());
    }

    /** Reconnects if the condition is still false after a timeout. */
    private void expect(long mine, BooleanSupplier so) {
        cluster.after(PATIENCE, () -> {
            if (mine == connection && running && !so.getAsBoolean()) {
                lost(mine);
            }
        });
    }

    private <T> MessageStream<T> line(long mine, BiConsumer<Long, T> hearer) {
        return new MessageStream<>(
                cluster,
                () -> mine == connection && running && !cutOff,
                message -> hearer.accept(mine, message),
                status -> {
                    if (isOver(status)) {
                        session = "";
                    }
                    lost(mine);
                });
    }

    /** Whether the status means that the manager no longer knows the session. */
    private static boolean isOver(Status status) {
        return status.getCode() == Status.Code.NOT_FOUND || status.getCode() == Status.Code.INVALID_ARGUMENT;
    }

    private void lost(long mine) {
        if (mine != connection || !running) {
            return;
        }
        disconnect();
        applied = "";
        reporting = false;
        failures++;
        cluster.after(cluster.chance().millis(0, Math.min(8_000, 100 << Math.min(failures, 7))), () -> {
            if (running && applied.isEmpty()) {
                connect();
            }
        });
    }

    /** Ends the connection. The manager notices that if the network works. */
    private void disconnect() {
        connection++;
        List<MessageStream<?>> closed = List.copyOf(lines);
        lines.clear();
        Leader leader = cluster.leader();
        if (!cutOff && leader != null) {
            cluster.after(cluster.latency(), () -> leader
                    .tell(dispatching -> closed.forEach(line -> dispatching.cancelled(line, cluster.now()))));
        }
    }

    /** Sends a call to the dispatcher. If the call is lost, the connection breaks. */
    private void call(long mine, Consumer<Dispatching> message) {
        if (cutOff || cluster.messageIsLost()) {
            cluster.after(PATIENCE, () -> lost(mine));
            return;
        }
        cluster.after(cluster.latency(), () -> {
            Leader leader = cluster.leader();
            if (leader == null) {
                lost(mine);
            } else {
                leader.tell(message);
            }
        });
    }

    private void heard(long mine, SessionMessage message) {
        if (!applied.isEmpty() || message.getSessionId().isEmpty()) {
            return;
        }
        session = message.getSessionId();
        applied = "?";
        jobs.values().stream().map(SimulatedTask::task).filter(this::needsRepetition)
                .forEach(task -> unreported.add(task.getId()));
        beat(mine, Duration.ZERO);
        MessageStream<AssignmentsMessage> line = line(mine, this::assigned);
        lines.add(line);
        call(mine, dispatching -> dispatching.assignments(caller(), session, line));
    }

    /** A real agent repeats all statuses in a new session. For other tasks that matters only if the state differs; see {@link #apply}. */
    private boolean needsRepetition(Task task) {
        return TaskReadiness.isProbed(task) || (cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored
                && Unconfirmed.is(stored.getStatus()));
    }

    private void beat(long mine, Duration after) {
        cluster.after(after, () -> {
            if (mine != connection || !running) {
                return;
            }
            boolean[] answered = new boolean[1];
            call(mine, dispatching -> dispatching.heartbeat(
                    caller(), session, answer(mine, (HeartbeatResponse response) -> {
                        answered[0] = true;
                        failures = 0;
                        beat(mine, Times.of(response.getPeriod()));
                    }), cluster.now()));
            expect(mine, () -> answered[0]);
        });
    }

    private <T> StreamObserver<T> answer(long mine, Consumer<T> hearer) {
        MessageStream<T> back = line(mine, (any, message) -> hearer.accept(message));
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                back.send(value);
            }

            @Override
            public void onError(Throwable cause) {
                back.end(Status.fromThrowable(cause));
            }

            @Override
            public void onCompleted() {
                // The call has a single response.
            }
        };
    }

    private void assigned(long mine, AssignmentsMessage message) {
        boolean complete = message.getType() == AssignmentsMessage.Type.COMPLETE;
        if (!complete && !message.getAppliesTo().equals(applied)) {
            lost(mine);
            return;
        }
        if (complete) {
            cluster.history().add("  %s has its tasks", id);
            reportVolumes();
            volumes.clear();
        }
        applied = message.getResultsIn();
        Set<String> named = new HashSet<>();
        // The real agent decides on a start only after it has seen the whole message.
        applying = true;
        for (AssignmentChange change : message.getChangesList()) {
            if (change.getAssignment().hasVolume()) {
                String volume = change.getAssignment().getVolume().getId();
                boolean given = change.getAction() == AssignmentChange.AssignmentAction.UPDATE;
                (given ? volumes : leaving).add(volume);
                (given ? leaving : volumes).remove(volume);
            }
            if (change.getAssignment().hasTask()) {
                Task task = change.getAssignment().getTask();
                named.add(task.getId());
                apply(task, change.getAction() == AssignmentChange.AssignmentAction.REMOVE);
            }
        }
        if (complete) {
            jobs.keySet().stream().filter(task -> !named.contains(task)).toList().forEach(this::remove);
        }
        applying = false;
        proceed();
        report(mine);
    }

    /** Resumes the waiting tasks, and releases the volumes that no task uses any more. */
    private void proceed() {
        if (!running) {
            return;
        }
        jobs.values().forEach(SimulatedTask::goOn);
        long mine = connection;
        for (String volume : List.copyOf(leaving)) {
            if (!applied.isEmpty() && jobs.values().stream()
                    .noneMatch(job -> job.isUsing() && MachineRules.volumes(job.task()).contains(volume))) {
                leaving.remove(volume);
                List<VolumeStatusUpdate> left =
                        List.of(VolumeStatusUpdate.newBuilder().setId(volume).setUnpublished(true).build());
                call(mine, dispatching -> dispatching.volumeStatus(
                        caller(), session, left, answer(mine, (UpdateVolumeStatusResponse response) -> {})));
            }
        }
    }

    private void apply(Task task, boolean removed) {
        Rules.require(!ContainerTasks.is(task), "an agent gets no task of a container", task);
        SimulatedTask job = jobs.get(task.getId());
        if (removed) {
            remove(task.getId());
        } else if (job != null) {
            if (job.status().getStateValue() > task.getStatus().getStateValue()) {
                unreported.add(task.getId());
            }
            job.assign(task);
        } else {
            SimulatedTask fresh = new SimulatedTask(cluster, this, task, () -> changed(task.getId()));
            jobs.put(task.getId(), fresh);
            fresh.recover(task.getStatus());
        }
    }

    private void remove(String task) {
        SimulatedTask job = jobs.get(task);
        if (job != null) {
            job.remove();
            forgetIfGone(task, job);
        }
    }

    private boolean forgetIfGone(String task, SimulatedTask job) {
        if (job.gone()) {
            jobs.remove(task);
            journal.remove(task);
            unreported.remove(task);
        }
        return job.gone();
    }

    private void changed(String task) {
        SimulatedTask job = jobs.get(task);
        if (job != null && job.status().getStateValue() > TaskState.RUNNING_VALUE
                && (!leaving.isEmpty() || jobs.values().stream().anyMatch(SimulatedTask::waits))) {
            cluster.after(Duration.ZERO, this::proceed);
        }
        if (job == null || forgetIfGone(task, job)) {
            return;
        }
        // A crash may lose the last write.
        if (!cluster.messageIsLost()) {
            journal.put(task, job.status());
        }
        unreported.add(task);
        cluster.after(Duration.ofMillis(1), () -> report(connection));
    }

    private void report(long mine) {
        if (reporting || unreported.isEmpty() || mine != connection || !running || applied.isEmpty()) {
            return;
        }
        Map<String, TaskStatus> sent = new TreeMap<>();
        jobs.forEach((task, job) -> {
            if (unreported.contains(task)) {
                sent.put(task, job.status());
            }
        });
        List<TaskStatusUpdate> updates = new ArrayList<>();
        sent.forEach((task, status) -> updates.add(
                TaskStatusUpdate.newBuilder().setTaskId(task).setStatus(status).build()));
        reporting = true;
        boolean[] answered = new boolean[1];
        call(mine, dispatching -> dispatching.taskStatus(
                caller(), session, updates, answer(mine, (UpdateTaskStatusResponse response) -> {
                    answered[0] = true;
                    reporting = false;
                    sent.forEach((task, status) -> {
                        SimulatedTask job = jobs.get(task);
                        if (job == null || job.status().equals(status)) {
                            unreported.remove(task);
                        }
                    });
                    report(mine);
                })));
        expect(mine, () -> answered[0]);
    }

    @Override
    public String toString() {
        return id + (running ? " runs" : " is down") + (cutOff ? ", cut off" : "")
                + (applied.isEmpty() ? ", no session" : ", session " + session)
                + (reporting ? ", reports " : ", has to report ")
                + unreported + ", has " + jobs;
    }
}
