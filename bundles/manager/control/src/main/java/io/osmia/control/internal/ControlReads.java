package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.ClusterQueries;
import io.osmia.control.calls.ConfigCalls;
import io.osmia.control.calls.ExtensionCalls;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.NodeQueries;
import io.osmia.control.calls.ResourceCalls;
import io.osmia.control.calls.SecretCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.TaskCalls;
import io.osmia.control.calls.VolumeCalls;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.Membership;
import io.osmia.roles.NodeStatesReset;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Store;
import io.osmia.wire.swarmkit.ControlGrpc;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * The calls of {@code docker.swarmkit.v1.Control} that change nothing, on every manager: answered from its own copy of the
 * state.
 */
@Component(service = BindableService.class)
public final class ControlReads extends UnaryService {

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable NodeStatesReset reset;

    /** @param manager restricts the component to managers */
    @Activate
    public ControlReads(
            @Reference ManagerRole manager,
            @Reference Membership membership,
            @Reference PlacementRules placement,
            @Reference Store store) {
        super(ControlGrpc.getServiceDescriptor());
        StoreAccess access = StoreAccess.reading(store);

        NodeQueries nodes = new NodeQueries(access, membership,
                () -> reset == null
                        && membership.leader().filter(leader -> leader.nodeId().equals(manager.nodeId())).isPresent());
        serve(ControlGrpc.getGetNodeMethod(), nodes::get);
        serve(ControlGrpc.getListNodesMethod(), nodes::list);

        TaskCalls tasks = new TaskCalls(access, placement);
        serve(ControlGrpc.getGetTaskMethod(), tasks::get);
        serve(ControlGrpc.getListTasksMethod(), tasks::list);

        ServiceCalls services = new ServiceCalls(access, placement);
        serve(ControlGrpc.getGetServiceMethod(), services::get);
        serve(ControlGrpc.getListServicesMethod(), services::list);
        serve(ControlGrpc.getListServiceStatusesMethod(), services::statuses);

        NetworkCalls networks = new NetworkCalls(access);
        serve(ControlGrpc.getGetNetworkMethod(), networks::get);
        serve(ControlGrpc.getListNetworksMethod(), networks::list);

        ClusterQueries clusters = new ClusterQueries(access);
        serve(ControlGrpc.getGetClusterMethod(), clusters::get);
        serve(ControlGrpc.getListClustersMethod(), clusters::list);

        SecretCalls secrets = new SecretCalls(access);
        serve(ControlGrpc.getGetSecretMethod(), secrets::get);
        serve(ControlGrpc.getListSecretsMethod(), secrets::list);

        ConfigCalls configs = new ConfigCalls(access);
        serve(ControlGrpc.getGetConfigMethod(), configs::get);
        serve(ControlGrpc.getListConfigsMethod(), configs::list);

        ExtensionCalls extensions = new ExtensionCalls(access);
        serve(ControlGrpc.getGetExtensionMethod(), extensions::get);

        ResourceCalls resources = new ResourceCalls(access);
        serve(ControlGrpc.getGetResourceMethod(), resources::get);
        serve(ControlGrpc.getListResourcesMethod(), resources::list);

        VolumeCalls volumes = new VolumeCalls(access);
        serve(ControlGrpc.getGetVolumeMethod(), volumes::get);
        serve(ControlGrpc.getListVolumesMethod(), volumes::list);
    }
}
