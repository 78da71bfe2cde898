package io.osmia.client;

import com.google.common.util.concurrent.Futures;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.GetClusterRequest;
import io.osmia.wire.swarmkit.GetClusterResponse;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.GetConfigResponse;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.GetNetworkResponse;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.GetNodeResponse;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.GetSecretResponse;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetServiceResponse;
import io.osmia.wire.swarmkit.GetVolumeRequest;
import io.osmia.wire.swarmkit.GetVolumeResponse;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Volume;

/** Binds {@link Catalog} to the calls of each kind of object. */
final class Catalogs {

    private Catalogs() {}

    static Catalog.Calls<Service> services(OsmiaClient client) {
        return new Catalog.Calls<>(
                "service",
                id -> Futures.lazyTransform(
                        client.futureControl().getService(GetServiceRequest.newBuilder().setServiceId(id).build()),
                        GetServiceResponse::getService),
                (names, prefixes) -> client.control().listServices(ListServicesRequest.newBuilder()
                        .setFilters(
                                ListServicesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getServicesList(),
                all -> all.list().stream().map(service -> service.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Node> nodes(OsmiaClient client) {
        return new Catalog.Calls<>(
                "node",
                id -> Futures.lazyTransform(
                        client.futureControl().getNode(GetNodeRequest.newBuilder().setNodeId(id).build()),
                        GetNodeResponse::getNode),
                (names, prefixes) -> client.control().listNodes(ListNodesRequest.newBuilder()
                        .setFilters(ListNodesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getNodesList(),
                all -> all.list().stream().map(NodeName::of));
    }

    static Catalog.Calls<Network> networks(OsmiaClient client) {
        return new Catalog.Calls<>(
                "network",
                id -> Futures.lazyTransform(
                        client.futureControl().getNetwork(GetNetworkRequest.newBuilder().setNetworkId(id).build()),
                        GetNetworkResponse::getNetwork),
                (names, prefixes) -> client.control().listNetworks(ListNetworksRequest.newBuilder()
                        .setFilters(
                                ListNetworksRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getNetworksList(),
                all -> all.list().stream().map(network -> network.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Volume> volumes(OsmiaClient client) {
        return new Catalog.Calls<>(
                "volume",
                id -> Futures.lazyTransform(
                        client.futureControl().getVolume(GetVolumeRequest.newBuilder().setVolumeId(id).build()),
                        GetVolumeResponse::getVolume),
                (names, prefixes) -> client.control().listVolumes(ListVolumesRequest.newBuilder()
                        .setFilters(
                                ListVolumesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getVolumesList(),
                all -> all.list().stream().map(volume -> volume.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Secret> secrets(OsmiaClient client) {
        return new Catalog.Calls<>(
                "secret",
                id -> Futures.lazyTransform(
                        client.futureControl().getSecret(GetSecretRequest.newBuilder().setSecretId(id).build()),
                        GetSecretResponse::getSecret),
                (names, prefixes) -> client.control().listSecrets(ListSecretsRequest.newBuilder()
                        .setFilters(
                                ListSecretsRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getSecretsList(),
                all -> all.list().stream().map(secret -> secret.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Config> configs(OsmiaClient client) {
        return new Catalog.Calls<>(
                "config",
                id -> Futures.lazyTransform(
                        client.futureControl().getConfig(GetConfigRequest.newBuilder().setConfigId(id).build()),
                        GetConfigResponse::getConfig),
                (names, prefixes) -> client.control().listConfigs(ListConfigsRequest.newBuilder()
                        .setFilters(
                                ListConfigsRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getConfigsList(),
                all -> all.list().stream().map(config -> config.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Cluster> clusters(OsmiaClient client) {
        return new Catalog.Calls<>(
                "cluster",
                id -> Futures.lazyTransform(
                        client.futureControl().getCluster(GetClusterRequest.newBuilder().setClusterId(id).build()),
                        GetClusterResponse::getCluster),
                (names, prefixes) -> client.control().listClusters(ListClustersRequest.newBuilder()
                        .setFilters(
                                ListClustersRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getClustersList(),
                all -> all.list().stream().map(cluster -> cluster.getSpec().getAnnotations().getName()));
    }
}
