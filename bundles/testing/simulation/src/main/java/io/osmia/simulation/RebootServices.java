package io.osmia.simulation;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StopCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.TaskCalls;
import io.osmia.volumerecords.DataSlots;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.ListProblemsResponse;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.osmia.RebalanceResponse;
import io.osmia.wire.osmia.RebalancingGrpc;
import io.osmia.wire.osmia.StopsGrpc;
import io.osmia.wire.osmia.TasksGrpc;
import java.util.List;
import java.util.function.Function;

/** The gRPC services that the add-on for reboots calls. */
final class RebootServices {

    private RebootServices() {}

    static List<BindableService> of(SimulatedCluster cluster, SimulatedProblems problems, RebootNights machines) {
        StoreAccess access = new StoreAccess(cluster.store(), cluster.term(), cluster.clock(), cluster.ids());
        return List.of(new LeaderServices.Control(access, cluster.placement(), machines::withManagerStatus),
                new LeaderServices.DeploymentCalls(cluster),
                new Calls(MachinesGrpc.getServiceDescriptor())
                        .with(MachinesGrpc.getGetBootMethod(), request -> machines.reboot(request.getNodeId(), ""))
                        .with(MachinesGrpc.getRebootMethod(),
                                request -> machines.reboot(request.getNodeId(), request.getBootId())),
                new Calls(TasksGrpc.getServiceDescriptor())
                        .with(TasksGrpc.getListTaskConditionsMethod(),
                                new TaskCalls(access, cluster.placement())::listConditions),
                new Calls(ProblemsGrpc.getServiceDescriptor()).with(ProblemsGrpc.getListProblemsMethod(),
                        _ -> ListProblemsResponse.newBuilder().addAllProblems(problems.problems()).build()),
                new Calls(AlertsGrpc.getServiceDescriptor()).with(AlertsGrpc.getAcknowledgeProblemMethod(), request -> {
                    problems.acknowledge(request.getName(), Times.of(request.getDuration()));
                    return ListProblemsResponse.getDefaultInstance();
                }),
                new Calls(LocalVolumesGrpc.getServiceDescriptor()).with(LocalVolumesGrpc.getListSlotVolumesMethod(),
                        _ -> ListSlotVolumesResponse.newBuilder().addAllSlots(DataSlots.all(cluster.view())).build()),
                new Calls(PlansGrpc.getServiceDescriptor()).with(PlansGrpc.getGetPlanMethod(), request -> {
                    try (SimulatedPlans plans = new SimulatedPlans(cluster)) {
                        return plans.plan(request, false);
                    }
                }),
                new Calls(StopsGrpc.getServiceDescriptor()).with(StopsGrpc.getListDrainVetoesMethod(),
                        new StopCalls(access, cluster.placement())::drainVetoes),
                new Calls(RebalancingGrpc.getServiceDescriptor()).with(RebalancingGrpc.getRebalanceMethod(),
                        request -> {
                            new Users(cluster).rebalance(request.getServiceIdsList(), 0);
                            return RebalanceResponse.getDefaultInstance();
                        }));
    }

    private static final class Calls extends UnaryService {

        Calls(ServiceDescriptor service) {
            super(service);
        }

        <Q extends Message, A extends Message> Calls with(MethodDescriptor<Q, A> method, Function<Q, A> answer) {
            serve(method, answer);
            return this;
        }
    }
}
