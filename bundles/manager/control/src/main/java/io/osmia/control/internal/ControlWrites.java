package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.ca.node.CaConfiguration;
import io.osmia.control.Founded;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.ClusterCalls;
import io.osmia.control.calls.ConfigCalls;
import io.osmia.control.calls.ExtensionCalls;
import io.osmia.control.calls.JoinTokenSource;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.OtherData;
import io.osmia.control.calls.ResourceCalls;
import io.osmia.control.calls.SecretCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.StrategyRules;
import io.osmia.control.calls.TaskCalls;
import io.osmia.control.calls.UnlockKeySource;
import io.osmia.control.calls.VolumeCalls;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.scheduler.PlacementRules;
import io.osmia.secrets.SecretDrivers;
import io.osmia.store.Store;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ControlGrpc;
import java.security.SecureRandom;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The calls of {@code docker.swarmkit.v1.Control} that change something, on the leader. */
@Component(service = BindableService.class)
public final class ControlWrites extends UnaryService {

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public ControlWrites(
            @Reference Founded founded,
            @Reference Leadership leadership,
            @Reference ManagerRole manager,
            @Reference Membership membership,
            @Reference MemberChanges changes,
            @Reference Credentials credentials,
            @Reference PlacementRules placement,
            @Reference SecretDrivers drivers,
            @Reference Policies policies,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        super(ControlGrpc.getServiceDescriptor());
        StoreAccess access = new StoreAccess(store, leadership.term(), clock, ids);
        Admission admission = Admission.of(policies);
        SecureRandom random = new SecureRandom();

        NodeCalls nodes = new NodeCalls(access, membership, changes, manager.clusterId());
        serve(ControlGrpc.getUpdateNodeMethod(), nodes::update);
        serve(ControlGrpc.getRemoveNodeMethod(), nodes::remove);

        TaskCalls tasks = new TaskCalls(access, placement);
        serve(ControlGrpc.getRemoveTaskMethod(), tasks::remove);

        ServiceCalls services = new ServiceCalls(access, placement, admission);
        serve(ControlGrpc.getCreateServiceMethod(), services::create);
        serve(ControlGrpc.getUpdateServiceMethod(), request -> {
            Refusal.raise(OtherData.check(access, request));
            return services.update(request);
        });
        serve(ControlGrpc.getRemoveServiceMethod(), services::remove);

        NetworkCalls networks = new NetworkCalls(access, admission);
        serve(ControlGrpc.getCreateNetworkMethod(), networks::create);
        serve(ControlGrpc.getRemoveNetworkMethod(), networks::remove);

        ClusterCalls clusters = new ClusterCalls(access, new JoinTokenSource(random), new UnlockKeySource(random),
                new CaConfiguration(credentials, clock));
        serve(ControlGrpc.getUpdateClusterMethod(), request -> {
            StrategyRules.missing(request.getSpec().getAnnotations(), Annotations.getDefaultInstance(), placement)
                    .forEach(PolicyWarnings::add);
            return clusters.update(request);
        });

        SecretCalls secrets = new SecretCalls(access);
        serve(ControlGrpc.getUpdateSecretMethod(), secrets::update);
        serve(ControlGrpc.getCreateSecretMethod(), wanted -> secrets.create(wanted, drivers));
        serve(ControlGrpc.getRemoveSecretMethod(), secrets::remove);

        ConfigCalls configs = new ConfigCalls(access);
        serve(ControlGrpc.getUpdateConfigMethod(), configs::update);
        serve(ControlGrpc.getCreateConfigMethod(), configs::create);
        serve(ControlGrpc.getRemoveConfigMethod(), configs::remove);

        ExtensionCalls extensions = new ExtensionCalls(access);
        serve(ControlGrpc.getCreateExtensionMethod(), extensions::create);
        serve(ControlGrpc.getRemoveExtensionMethod(), extensions::remove);

        ResourceCalls resources = new ResourceCalls(access);
        serve(ControlGrpc.getUpdateResourceMethod(), resources::update);
        serve(ControlGrpc.getCreateResourceMethod(), resources::create);
        serve(ControlGrpc.getRemoveResourceMethod(), resources::remove);

        VolumeCalls volumes = new VolumeCalls(access, admission);
        serve(ControlGrpc.getCreateVolumeMethod(), volumes::create);
        serve(ControlGrpc.getUpdateVolumeMethod(), volumes::update);
        serve(ControlGrpc.getRemoveVolumeMethod(), volumes::remove);
    }
}
