package io.osmia.importer.internal;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.StoreSnapshot;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.time.Duration;

/** The cluster that a swarm is imported into. */
public final class Destination {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Channel channel;

    public Destination(Channel channel) {
        this.channel = channel;
    }

    /** The objects that an import compares with. Secrets come without their data. */
    public StoreSnapshot objects() {
        return StoreSnapshot.newBuilder()
                .addAllClusters(control().listClusters(ListClustersRequest.getDefaultInstance()).getClustersList())
                .addAllNodes(control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList())
                .addAllNetworks(control().listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworksList())
                .addAllSecrets(control().listSecrets(ListSecretsRequest.getDefaultInstance()).getSecretsList())
                .addAllConfigs(control().listConfigs(ListConfigsRequest.getDefaultInstance()).getConfigsList())
                .addAllVolumes(control().listVolumes(ListVolumesRequest.getDefaultInstance()).getVolumesList())
                .addAllServices(control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList())
                .build();
    }

    /** Makes the call that the request belongs to, and returns the id of the object. */
    public String write(Message request) {
        return switch (request) {
            case CreateNetworkRequest create -> control().createNetwork(create).getNetwork().getId();
            case CreateSecretRequest create -> control().createSecret(create).getSecret().getId();
            case CreateConfigRequest create -> control().createConfig(create).getConfig().getId();
            case CreateServiceRequest create -> control().createService(create).getService().getId();
            case UpdateServiceRequest update -> control().updateService(update).getService().getId();
            case UpdateNodeRequest update -> control().updateNode(update).getNode().getId();
            default -> throw new IllegalArgumentException("not a change of an import: " + request.getClass());
        };
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT);
    }
}
