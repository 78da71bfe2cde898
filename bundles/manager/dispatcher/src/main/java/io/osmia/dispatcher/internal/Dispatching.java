package io.osmia.dispatcher.internal;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.internal.NodeStates.Silent;
import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeMachine;
import io.osmia.model.Rejections;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.secrets.SecretValues;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ListEvidenceResponse;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TasksMessage;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest.TaskStatusUpdate;
import io.osmia.wire.swarmkit.UpdateTaskStatusResponse;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest.VolumeStatusUpdate;
import io.osmia.wire.swarmkit.UpdateVolumeStatusResponse;
import io.osmia.wire.swarmkit.Volume;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * State and behaviour of the dispatcher (sections 6.2 to 6.10). Every method runs on the loop's thread. gRPC calls
 * arrive as messages, and are answered through the observers that the messages contain.
 */
public final class Dispatching implements Reactor {

    private static final Logger LOG = LoggerFactory.getLogger(Dispatching.class);

    private static final String UNKNOWN_MESSAGE =
            "Node moved to \"unknown\" state due to leadership change in cluster";

    /** Shortest heartbeat period. With a shorter one, nodes would be DOWN before their next heartbeat could arrive. */
    private static final java.time.Duration SHORTEST_PERIOD = java.time.Duration.ofSeconds(1);

    /** When a tick is later than this, the loop was busy or blocked. */
    private static final java.time.Duration HELD_UP = java.time.Duration.ofSeconds(1);

    static final Status STOPPED = Status.ABORTED.withDescription("dispatcher is stopped");

    private final Store store;
    private final Ids ids;
    private final RandomGenerator random;
    private final Timing timing;
    private final String clusterId;
    private final SessionMessages messages;
    private final NodeAddresses addresses;
    private final SecretValues secrets;
    private final StatusWriter writer;
    private final NodeStates states;
    private final HeartbeatTimers orphaning = new HeartbeatTimers();
    private final Streams streams = new Streams();
    private final Burst burst;
    private final Evidence evidence;
    private final NodeClaims claims;
    private View view;
    /** Time of the last tick. */
    private Instant acted = Instant.MAX;
    private boolean begun;
    private boolean stopped;

    public Dispatching(
            Store store,
            Ids ids,
            RandomGenerator random,
            Timing timing,
            String clusterId,
            SessionMessages messages,
            SecretValues secrets,
            StatusWriter writer,
            Clock clock) {
        this.store = store;
        this.ids = ids;
        this.random = random;
        this.timing = timing;
        this.clusterId = clusterId;
        this.messages = messages;
        this.addresses = new NodeAddresses(messages);
        this.secrets = secrets;
        this.writer = writer;
        this.burst = new Burst(timing.quiet());
        this.evidence = new Evidence(clock);
        this.claims = new NodeClaims(writer.pending());
        this.view = store.view();
        this.states = new NodeStates(timing, new PeriodChooser(timing.heartbeat(), timing.epsilon(), random));
    }

    /** Names the instance of the leader's own node, which is never refused as a clone. Call it before the start. */
    void ownInstance(String instance) {
        claims.ownInstance(instance);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.TASKS, Table.VOLUMES, Table.NODES, Table.CLUSTERS);
    }

    @Override
    public void start(View from, Instant now) {
        view = from;
        readPeriod();
        if (begun) {
            streams.resync(view);
            return;
        }
        begun = true;
        acted = now;
        claims.begin(states.periods().period(), now);
        // rule 6.2.2
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (node.getStatus().getState() == NodeStatus.State.DOWN) {
                orphaning.arm(node.getId(), now.plus(timing.orphanAfter()));
            } else {
                states.unknown(node.getId(), view.count(Table.NODES), now);
                states.described(node.getId(), node.getDescription());
                writer.pending().node(NodeWrite.of(node.getId(), NodeStatus.State.UNKNOWN, UNKNOWN_MESSAGE));
            }
        }
    }

    private void readPeriod() {
        Cluster cluster = view.get(Table.CLUSTERS, clusterId);
        Duration stored = cluster == null
                ? Duration.getDefaultInstance()
                : cluster.getSpec().getDispatcher().getHeartbeatPeriod();
        java.time.Duration period = Times.of(stored);
        if (!period.isPositive()) {
            period = timing.heartbeat();
        } else if (period.compareTo(SHORTEST_PERIOD) < 0) {
            period = SHORTEST_PERIOD;
        }
        if (!period.equals(states.periods().period())) {
            states.use(new PeriodChooser(period, timing.epsilon(), random));
        }
    }

    @Override
    public void commit(Commit commit, Instant now) {
        view = commit.after();
        burst.committed(commit.changes().size(), now);
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Task task -> streams.task(as(change), view);
                case Volume volume -> streams.volume(as(change), view);
                case Node node -> nodeChanged(change, node.getId());
                case Cluster cluster when cluster.getId().equals(clusterId) -> {
                    readPeriod();
                    streams.session();
                }
                default -> {
                    // Other objects reach agents only together with a task (rule 6.9.11).
                }
            }
        }
    }

    /** Casts a change after the type of its object was checked. */
    @SuppressWarnings("unchecked")
    private static <T extends Message> Change<T> as(Change<?> change) {
        return (Change<T>) change;
    }

    private void nodeChanged(Change<?> change, String nodeId) {
        if (change.kind() == Change.Kind.REMOVE) {
            states.forget(nodeId);
            orphaning.cancel(nodeId);
            evidence.forget(nodeId);
            claims.forget(nodeId);
            addresses.disconnected(nodeId);
            streams.end(nodeId, NodeStates.NOT_REGISTERED);
        } else {
            streams.session(nodeId);
        }
    }

    @Override
    public void tick(Instant now) {
        discountOwnPause(now);
        for (Silent silent : states.expire(now)) {
            writer.pending().node(NodeWrite.of(silent));
            if (silent.state() == NodeStatus.State.DOWN) {
                down(silent, now);
            }
        }
        for (String nodeId : orphaning.expired(now)) {
            orphanTasks(nodeId);
        }
        if (burst.admits(now)) {
            streams.flush(view, now);
        }
        writer.tick(now);
    }

    /** If this loop was held up, the heartbeats of that time are still unread and must not count as missed. */
    private void discountOwnPause(Instant now) {
        Instant due = states.next();
        if (due != null && due.plus(HELD_UP).isBefore(now) && acted.isBefore(now)) {
            java.time.Duration pause = java.time.Duration.between(acted, now);
            LOG.warn("dispatcher: held up for {} s; all heartbeat deadlines are extended by that time",
                    pause.toSeconds());
            states.paused(pause);
        }
        acted = now;
    }

    private void down(Silent silent, Instant now) {
        @Nullable Node node = view.get(Table.NODES, silent.nodeId());
        LOG.warn("dispatcher: node {} ({}) is DOWN: {}",
                node == null ? "" : node.getDescription().getHostname(), silent.nodeId(), silent.message());
        evidence.error(silent.nodeId(), silent.message());
        addresses.disconnected(silent.nodeId());
        orphaning.arm(silent.nodeId(), now.plus(timing.orphanAfter()));
        streams.end(silent.nodeId(), NodeStates.NOT_REGISTERED);
    }

    private void orphanTasks(String nodeId) {
        view.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(Rejections::isOnNode)
                .forEach(task -> writer.pending().orphan(task.getId()));
    }

    @Override
    public @Nullable Instant deadline() {
        return Earliest.of(states.next(), orphaning.next(), burst.deadline(streams.deadline()), writer.deadline());
    }

    /** The list of managers has changed. */
    void managersChanged() {
        messages.managersChanged();
        addresses.writes().forEach(writer.pending()::node);
        streams.session();
    }

    /** The host name that a manager advertises has this address. */
    void resolved(String host, String address) {
        addresses.resolved(host, address);
        addresses.writes().forEach(writer.pending()::node);
    }

    /** Opens or resumes the session of a node (rule 6.4). */
    public void session(Caller caller, SessionRequest request, Sink<SessionMessage> sink, Instant now) {
        if (stopped) {
            sink.end(STOPPED);
            return;
        }
        String nodeId = caller.nodeId();
        String sessionId = request.getSessionId();
        NodeMachine machine = NodeMachine.of(request.getDescription(), addresses.of(caller));
        boolean newSession = states.refusal(nodeId, sessionId).isPresent();
        if (newSession) {
            // This comes first, so that a clone does not use up the registrations of its original.
            if (store.view().get(Table.NODES, nodeId) instanceof Node node
                    && claims.refusal(node, machine, !sessionId.isEmpty(), now).orElse(null) instanceof Status inUse) {
                streams.probe(nodeId);
                sink.end(inUse);
                return;
            }
            if (versionRefusal(nodeId, request.getDescription()).orElse(null) instanceof Status incompatible) {
                sink.end(incompatible);
                return;
            }
            Optional<Status> refusal = states.admit(nodeId, now);
            refusal.ifPresent(tooOften -> LOG.warn(
                    "dispatcher: node {} registers again and again, now from {}: its connection breaks, or a second node runs"
                            + " with a copy of its state directory",
                    nodeId,
                    caller.remoteAddress()));
            if (refusal.isEmpty() && store.view().get(Table.NODES, nodeId) == null) {
                states.forget(nodeId);
                // The agent of a founding or restored manager can arrive before its node is stored, and would conclude
                // that it was removed.
                boolean manager = messages.address(nodeId).isPresent();
                refusal = Optional.of(manager ? STOPPED
                        : RefusalCode.NODE_UNKNOWN.on(Status.UNKNOWN.withDescription("node not found")));
            }
            if (refusal.isPresent()) {
                note(nodeId, refusal.get());
                sink.end(refusal.get());
                return;
            }
            sessionId = ids.next();
            states.register(nodeId, sessionId, now);
            evidence.registered(nodeId);
            streams.end(nodeId, Status.INVALID_ARGUMENT.withDescription("session invalid"));
        } else {
            states.beat(nodeId, now);
            evidence.beat(nodeId);
            streams.replaceSession(nodeId);
        }
        states.described(nodeId, request.getDescription());
        evidence.opened(nodeId);
        claims.opened(nodeId, machine, states.periods().period(), now);
        orphaning.cancel(nodeId);
        NodeDescription description = request.hasDescription() ? request.getDescription() : null;
        writer.pending().node(NodeWrite.connected(nodeId, addresses.connected(caller), description, newSession));
        SessionStream stream = new SessionStream(nodeId, sessionId, sink, messages);
        writer.afterwards(() -> opened(stream));
    }

    /**
     * Refuses a node of a release that does not work with this one (rule 8.9.4). The node keeps the time that it has left for an upgrade,
     * and then has the reason in its status.
     */
    private Optional<Status> versionRefusal(String nodeId, NodeDescription description) {
        return FeatureLevel.refusal(Node.newBuilder().setId(nodeId).setDescription(description).build()).map(reason -> {
            if (!states.awaits(nodeId)) {
                writer.pending().node(NodeWrite.refused(nodeId, reason, description));
            }
            Status refusal = Status.FAILED_PRECONDITION.withDescription(reason);
            note(nodeId, refusal);
            return refusal;
        });
    }

    /** The node is READY in the store, so its stream may start (rule 6.4.2). */
    private void opened(SessionStream stream) {
        if (stream.cancelled()) {
            return;
        }
        Optional<Status> refusal = stopped ? Optional.of(STOPPED) : states.refusal(stream.nodeId(), stream.sessionId());
        if (refusal.isPresent()) {
            stream.end(refusal.get());
            return;
        }
        streams.add(stream);
        stream.open(store.view());
    }

    /** Records a heartbeat, and answers with the next period (rule 6.5.1). */
    public void heartbeat(Caller caller, String sessionId, StreamObserver<HeartbeatResponse> answer, Instant now) {
        Optional<Status> refusal = refusal(caller, sessionId);
        if (refusal.isPresent()) {
            note(caller.nodeId(), refusal.get());
            answer.onError(refusal.get().asRuntimeException());
            return;
        }
        evidence.beat(caller.nodeId());
        if (states.isSilentWithOthers(caller.nodeId())) {
            writer.pending().node(NodeWrite.of(caller.nodeId(), NodeStatus.State.READY, ""));
        }
        java.time.Duration period = states.beat(caller.nodeId(), now);
        claims.beat(caller.nodeId(), period, now);
        Unary.answer(answer, HeartbeatResponse.newBuilder()
                .setPeriod(Duration.newBuilder()
                        .setSeconds(period.getSeconds())
                        .setNanos(period.getNano()))
                .build());
    }

    /** Queues the status reports of tasks; refuses all if one task belongs to another node (rule 6.7.1). */
    public void taskStatus(
            Caller caller,
            String sessionId,
            List<TaskStatusUpdate> updates,
            StreamObserver<UpdateTaskStatusResponse> answer) {
        Optional<Status> refusal = refusal(caller, sessionId);
        View current = store.view();
        for (TaskStatusUpdate update : updates) {
            Task task = current.get(Table.TASKS, update.getTaskId());
            if (refusal.isEmpty() && task != null && !task.getNodeId().equals(caller.nodeId())) {
                refusal = Optional.of(
                        RefusalCode.FOREIGN_TASK.on(Status.PERMISSION_DENIED
                                .withDescription("cannot update a task not assigned this node")));
            }
        }
        if (refusal.isPresent()) {
            answer.onError(refusal.get().asRuntimeException());
            return;
        }
        for (TaskStatusUpdate update : updates) {
            if (update.hasStatus() && current.get(Table.TASKS, update.getTaskId()) != null) {
                writer.pending().task(update.getTaskId(), update.getStatus());
            }
        }
        Unary.answer(answer, UpdateTaskStatusResponse.getDefaultInstance());
    }

    /** Queues the reports of volumes that the node has unpublished (rule 6.8). */
    public void volumeStatus(
            Caller caller,
            String sessionId,
            List<VolumeStatusUpdate> updates,
            StreamObserver<UpdateVolumeStatusResponse> answer) {
        Optional<Status> refusal = refusal(caller, sessionId);
        if (refusal.isPresent()) {
            answer.onError(refusal.get().asRuntimeException());
            return;
        }
        updates.stream()
                .filter(VolumeStatusUpdate::getUnpublished)
                .forEach(update -> writer.pending().unpublished(update.getId(), caller.nodeId()));
        Unary.answer(answer, UpdateVolumeStatusResponse.getDefaultInstance());
    }

    /** Opens the stream of assignments (rule 6.9). */
    public void assignments(Caller caller, String sessionId, Sink<AssignmentsMessage> sink) {
        Optional<Status> refusal = refusal(caller, sessionId);
        if (refusal.isPresent()) {
            sink.end(refusal.get());
            return;
        }
        Pace pace = new Pace(timing.quiet(), timing.changesAtOnce());
        AssignmentStream stream =
                new AssignmentStream(caller.nodeId(), sessionId, sink, pace, secrets, streams::wake);
        streams.add(stream);
        // Uses the loop's view rather than the store's: the loop will still receive the commits after it.
        stream.open(view);
    }

    /** Opens the legacy stream of task lists (rule 6.10). */
    void tasks(Caller caller, String sessionId, Sink<TasksMessage> sink) {
        Optional<Status> refusal = refusal(caller, sessionId);
        if (refusal.isPresent()) {
            sink.end(refusal.get());
            return;
        }
        Pace pace = new Pace(timing.quiet(), timing.changesAtOnce());
        TaskListStream stream = new TaskListStream(caller.nodeId(), sessionId, sink, pace);
        streams.add(stream);
        stream.open(view);
    }

    /** Records why a node was refused, but only if the node exists: unknown callers must not fill the memory. */
    private void note(String nodeId, Status refusal) {
        if (store.view().get(Table.NODES, nodeId) != null) {
            evidence.error(nodeId, String.valueOf(refusal.getDescription()));
        }
    }

    /** Answers with the evidence about the nodes with these ids, or about all nodes when there are no ids. */
    void evidence(List<String> nodeIds, StreamObserver<ListEvidenceResponse> answer) {
        if (stopped) {
            answer.onError(STOPPED.asRuntimeException());
            return;
        }
        Set<String> wanted = Set.copyOf(nodeIds);
        ListEvidenceResponse.Builder response = ListEvidenceResponse.newBuilder();
        for (Node node : store.view().find(Table.NODES, By.ALL)) {
            if (wanted.isEmpty() || wanted.contains(node.getId())) {
                response.addNodes(evidence.about(node.getId()));
            }
        }
        Unary.answer(answer, response.build());
    }

    /** The client has cancelled the call. */
    public void cancelled(Sink<?> sink, Instant now) {
        if (streams.remove(sink) instanceof SessionStream session && !session.replaced()) {
            evidence.closed(session.nodeId());
            claims.closed(session.nodeId(), now);
        }
    }

    private Optional<Status> refusal(Caller caller, String sessionId) {
        return stopped ? Optional.of(STOPPED) : states.refusal(caller.nodeId(), sessionId);
    }

    /** Ends every stream and refuses later calls (rule 6.2.4). */
    void stop() {
        stopped = true;
        streams.stop(store.view());
    }
}
