package io.osmia.simulation;

import io.grpc.BindableService;
import io.grpc.Context;
import io.osmia.control.UnaryService;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.ClusterQueries;
import io.osmia.control.calls.ConfigCalls;
import io.osmia.control.calls.ExtensionCalls;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.NodeQueries;
import io.osmia.control.calls.ResourceCalls;
import io.osmia.control.calls.SecretCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.internal.RevisionService;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.plans.internal.TrialService;
import io.osmia.store.Table;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.DeploymentsGrpc;
import io.osmia.wire.osmia.ListDeploymentsResponse;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListNodesResponse;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The gRPC services of the present leader, without the threads of their components. */
final class LeaderServices {
    private LeaderServices() {}

    static List<BindableService> of(SimulatedCluster cluster, SimulatedRegistry registry) {
        StoreAccess access = new StoreAccess(cluster.store(), cluster.term(), cluster.clock(), cluster.ids());
        return List.of(new Control(access, cluster.placement(), node -> node), new DeploymentCalls(cluster),
                new Convergence(cluster),
                registry,
                new RevisionService(access::term, cluster.store()),
                new TrialService(access::term, cluster.placement(), _ -> {}, Policies.NONE, cluster.store(),
                        cluster.clock(), cluster.ids()));
    }

    static final class Control extends UnaryService {
        /** @param listed adds what only a Raft group knows to a node */
        Control(StoreAccess access, Placement placement, UnaryOperator<Node> listed) {
            super(ControlGrpc.getServiceDescriptor());
            serve(ControlGrpc.getListServicesMethod(), new ServiceCalls(access, placement)::list);
            SimulatedPlans.NoManagers none = new SimulatedPlans.NoManagers();
            NodeQueries nodes = new NodeQueries(access, none, () -> false);
            serve(ControlGrpc.getListNodesMethod(), request -> ListNodesResponse.newBuilder()
                    .addAllNodes(nodes.list(request).getNodesList().stream().map(listed).toList()).build());
            serve(ControlGrpc.getGetNodeMethod(), nodes::get);
            serve(ControlGrpc.getUpdateNodeMethod(), new NodeCalls(access, none, none, SimulatedCluster.ID)::update);
            serve(ControlGrpc.getListClustersMethod(), new ClusterQueries(access)::list);
            serve(ControlGrpc.getListNetworksMethod(), new NetworkCalls(access)::list);
            serve(ControlGrpc.getListSecretsMethod(), new SecretCalls(access)::list);
            serve(ControlGrpc.getListConfigsMethod(), new ConfigCalls(access)::list);
            serve(ControlGrpc.getCreateExtensionMethod(), new ExtensionCalls(access)::create);
            ResourceCalls resources = new ResourceCalls(access);
            serve(ControlGrpc.getGetResourceMethod(), resources::get);
            serve(ControlGrpc.getListResourcesMethod(), resources::list);
            serve(ControlGrpc.getCreateResourceMethod(), resources::create);
            serve(ControlGrpc.getUpdateResourceMethod(), resources::update);
            serve(ControlGrpc.getRemoveResourceMethod(), resources::remove);
        }
    }

    static final class DeploymentCalls extends UnaryService {
        DeploymentCalls(SimulatedCluster cluster) {
            super(DeploymentsGrpc.getServiceDescriptor());
            Deployments deployments = cluster.deployments();
            serve(DeploymentsGrpc.getSubmitDeploymentMethod(), deployments::submitOnce);
            serve(DeploymentsGrpc.getListDeploymentsMethod(),
                    _ -> ListDeploymentsResponse.newBuilder().addAllDeployments(deployments.all()).build());
            serve(DeploymentsGrpc.getGetDeploymentMethod(), request -> deployments.get(request.getId()));
            serve(DeploymentsGrpc.getWatchDeploymentMethod(), request -> {
                Context.ROOT.run(() -> cluster.run(Duration.ofSeconds(1))); // time passes while the caller waits
                return deployments.get(request.getId());
            });
        }
    }

    /** Sends only the present state. */
    private static final class Convergence extends UnaryService {
        Convergence(SimulatedCluster cluster) {
            super(ConvergenceGrpc.getServiceDescriptor());
            serve(ConvergenceGrpc.getWatchConvergenceMethod(), request -> new ServiceView(cluster.view(),
                    Objects.requireNonNull(cluster.view().get(Table.SERVICES, request.getServiceId())),
                    cluster.placement()).convergence());
        }
    }
}
