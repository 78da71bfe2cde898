package io.osmia.client.reboots;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import io.osmia.client.NodeName;
import io.osmia.client.OptimisticUpdate;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.client.TaskWithCondition;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.GetBootRequest;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.MachineBoot;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.NodeTasks;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.RebootRound;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The rounds of the add-on {@code reboots}, and what they would do to a cluster. Thread-safe. */
public final class Reboots {

    /** The order of a round, in which the leader changes only once. */
    public static final Comparator<Node> LEADER_LAST =
            Comparator.comparing((Node node) -> node.getManagerStatus().getLeader()).thenComparing(NodeName::of);

    private static final String KIND = "reboots.round";

    private final OsmiaClient client;
    private final ResourceCatalog records;

    public Reboots(OsmiaClient client) {
        this.client = client;
        this.records = client.linearizable().resources(KIND);
    }

    /** {@return the present or the last round; the default instance before the first} */
    public RebootRound round() {
        return stored().map(Reboots::read).orElse(RebootRound.getDefaultInstance());
    }

    /**
     * Changes the record. A round begins when it gets nodes and the step {@code WAITING}.
     *
     * @param change may be called several times, because another writer can come in between
     */
    public void update(UnaryOperator<RebootRound> change) {
        Resource record = stored().orElseGet(
                () -> records.register("the round of reboots").create(KIND, RebootRound.getDefaultInstance()));
        records.update(record.getId(),
                former -> former.toBuilder().setPayload(Any.pack(change.apply(read(former)))).build());
    }

    /** {@return the boot of a node's machine; for a node that cannot answer, only a refusal} */
    public MachineBoot boot(Node node) {
        return ExpectedStatus
                .emptyOn(
                        () -> MachinesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                                .getBoot(GetBootRequest.newBuilder().setNodeId(node.getId()).build()),
                        Status.Code.FAILED_PRECONDITION)
                .orElse(MachineBoot.newBuilder()
                        .setRefusal("its node is disconnected or a Docker Engine").build());
    }

    /** {@return whether the node is ready, and reachable if it is a manager} */
    public static boolean isPresent(Node node) {
        return node.getStatus().getState() == NodeStatus.State.READY
                && (!node.hasManagerStatus()
                        || node.getManagerStatus().getReachability() == RaftMemberStatus.Reachability.REACHABLE);
    }

    /** {@return a text that names the first node that is not present} */
    public static Optional<String> absence(List<Node> nodes) {
        return nodes.stream().filter(node -> !isPresent(node)).findFirst()
                .map(node -> "node " + NodeName.of(node) + " is down");
    }

    /** {@return what the drain of a node would do to each service that it affects} */
    public List<ServicePlan> planDrain(String nodeId) {
        return OptimisticUpdate.of(() -> {
            Node node = client.nodes().get(nodeId);
            GetPlanRequest.Builder request = GetPlanRequest.newBuilder();
            request.addChangesBuilder().getUpdateNodeBuilder().setNodeId(nodeId)
                    .setNodeVersion(node.getMeta().getVersion())
                    .setSpec(node.getSpec().toBuilder().setAvailability(Availability.DRAIN));
            return PlansGrpc.newBlockingStub(client.channel()).withDeadlineAfter(Duration.ofMinutes(1))
                    .getPlan(request.build())
                    .getServicesList();
        });
    }

    /** {@return why a round does not drain a node with this plan: a task would leave its data, not return, or stay on the node} */
    public Optional<String> veto(Node node, List<ServicePlan> plan, boolean allowUnavailable) {
        for (ServicePlan service : plan) {
            if (service.getWithoutDataCount() > 0) {
                return Optional.of(service.getWithoutData(0) + "; give " + service.getName()
                        + " the label osmia.volumes=stay or disposable");
            }
            if (service.getPendingCount() > 0 && node.getSpec().getAvailability() == Availability.PAUSE) {
                return Optional
                        .of("it is paused, so " + service.getName() + " would not start there again; activate it");
            }
        }
        return allowUnavailable ? Optional.empty()
                : staying(node, plan).stream().findFirst().map(service -> service
                        + " would have too few ready tasks without this node; spread them over more nodes, raise osmia.max-unavailable, lower osmia.min-running, or reboot with --allow-unavailable");
    }

    /** {@return the services that have more running slots on the node than the plan stops there, since their limits forbid it} */
    public List<String> staying(Node node, List<ServicePlan> plan) {
        Map<String, Set<Long>> slots = new TreeMap<>();
        for (TaskWithCondition one : client
                .tasksWithConditions(ListTasksRequest.Filters.newBuilder().addNodeIds(node.getId()).build())) {
            Task task = one.task();
            if (one.condition().isWorking() && !task.getServiceId().isEmpty() && !task.hasJobIteration()) {
                slots.computeIfAbsent(task.getServiceAnnotations().getName(), _ -> new HashSet<>()).add(task.getSlot());
            }
        }
        for (ServicePlan service : plan) {
            long stopped = service.getNodesList().stream().filter(tasks -> tasks.getNode().equals(NodeName.of(node)))
                    .mapToLong(NodeTasks::getStopped).sum();
            slots.computeIfPresent(service.getName(), (_, running) -> running.size() > stopped ? running : null);
        }
        return List.copyOf(slots.keySet());
    }

    private Optional<Resource> stored() {
        return ExpectedStatus.emptyOn(records::list, Status.Code.INVALID_ARGUMENT).stream().flatMap(List::stream)
                .findFirst();
    }

    private static RebootRound read(Resource record) {
        try {
            return record.getPayload().unpack(RebootRound.class);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("resource " + record.getId() + " is damaged; remove it", e);
        }
    }
}
