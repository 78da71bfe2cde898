package io.osmia.control.internal.machines;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.osmia.api.notification.ProblemReports;
import io.osmia.control.Answers;
import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.internal.RegistryService;
import io.osmia.model.NodeSoftware;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.wire.osmia.CheckImagesRequest;
import io.osmia.wire.osmia.GetBootRequest;
import io.osmia.wire.osmia.GetRemovedOutputRequest;
import io.osmia.wire.osmia.GetSpaceRequest;
import io.osmia.wire.osmia.MachineBoot;
import io.osmia.wire.osmia.MachineQuery;
import io.osmia.wire.osmia.MachineReport;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.NodeSpace;
import io.osmia.wire.osmia.PruneImagesRequest;
import io.osmia.wire.osmia.PulledImages;
import io.osmia.wire.osmia.RebootRequest;
import io.osmia.wire.osmia.RemovedOutput;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Duration;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.Machines} on the leader. */
@Component(service = BindableService.class)
public final class MachinesService extends MachinesGrpc.MachinesImplBase {

    private static final Duration READING = Duration.ofSeconds(5);
    private static final Duration SYSTEMD = Duration.ofSeconds(25);
    private static final Duration PRUNING = Duration.ofMinutes(10);

    private final StoreAccess store;
    private final RegistryService registries;
    private final NodeCallRegistry<MachineCall> nodes = new NodeCallRegistry<>();
    private final ConditionWatch conditions;

    @Activate
    public MachinesService(@Reference Leadership leadership, @Reference Store store, @Reference Clock clock,
            @Reference Ids ids,
            @Reference RegistryService registries, @Reference ProblemReports problems) {
        this.store = new StoreAccess(store, leadership.term(), clock, ids);
        this.registries = registries;
        this.conditions = new ConditionWatch(this.store, nodes, problems);
    }

    @Override
    public StreamObserver<MachineReport> report(StreamObserver<MachineQuery> queries) {
        MachineCall call = nodes.add(new MachineCall(queries, store.clock(), conditions::wake));
        call.measure();
        return call;
    }

    @Override
    public void getSpace(GetSpaceRequest request, StreamObserver<NodeSpace> answer) {
        Answers.unary(request, _ -> ask(request.getNodeId(), MachineQuery.newBuilder(), READING).getSpace(), answer);
    }

    @Override
    public void pruneImages(PruneImagesRequest request, StreamObserver<PulledImages> answer) {
        Answers.unary(request,
                _ -> ask(request.getNodeId(), MachineQuery.newBuilder().setPrune(request), PRUNING).getImages(),
                answer);
    }

    @Override
    public void getBoot(GetBootRequest request, StreamObserver<MachineBoot> answer) {
        Answers.unary(RebootRequest.newBuilder().setNodeId(request.getNodeId()).build(), this::boot, answer);
    }

    @Override
    public void reboot(RebootRequest request, StreamObserver<MachineBoot> answer) {
        Answers.unary(request, _ -> {
            Refusal.raise(
                    Refusal.when(request.getBootId().isEmpty(), "a reboot needs the boot id; GetBoot returns it"));
            return boot(request);
        }, answer);
    }

    private MachineBoot boot(RebootRequest request) {
        return ask(request.getNodeId(), MachineQuery.newBuilder().setReboot(request), SYSTEMD).getBoot();
    }

    @Override
    public void getRemovedOutput(GetRemovedOutputRequest request, StreamObserver<RemovedOutput> answer) {
        Answers.unary(request, _ -> {
            if (store.view().get(Table.SERVICES, request.getServiceId()) == null) {
                throw Refusal.notFound(Table.SERVICES.kind(), request.getServiceId()).exception();
            }
            return ask(request.getNodeId(), MachineQuery.newBuilder().setOutput(request), READING).getOutput();
        }, answer);
    }

    @Override
    public void checkImages(CheckImagesRequest request, StreamObserver<PulledImages> answer) {
        Answers.unary(request, new ImageNeeds(store.view(), registries.calls()::resolve)::check, answer);
    }

    private MachineReport ask(String nodeId, MachineQuery.Builder query, Duration timeLimit) {
        Node node = store.store().view().get(Table.NODES, nodeId);
        if (node == null) {
            throw Refusal.notFound(Table.NODES.kind(), nodeId).exception();
        }
        if (NodeSoftware.isStock(node)) {
            throw Refusal.precondition(NodeSoftware.needsOsmia("this call", node)).exception();
        }
        boolean expected = node.getStatus().getState() == NodeStatus.State.READY;
        MachineReport report = (expected ? nodes.await(nodeId, READING) : Optional.<MachineCall>empty())
                .map(call -> call.ask(id -> query.setId(id).build(), timeLimit).join())
                .orElse(MachineReport.newBuilder().setError("it is disconnected")
                        .build());
        if (!report.getError().isEmpty()) {
            throw Refusal.precondition("node " + node.getDescription().getHostname() + ": " + report.getError())
                    .exception();
        }
        return report;
    }

    @Deactivate
    void close() {
        conditions.close();
        nodes.close(NodeCallRegistry.NOT_LEADING);
    }
}
