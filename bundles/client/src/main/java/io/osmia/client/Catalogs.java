package io.osmia.client;

import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.GetClusterRequest;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetVolumeRequest;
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
                id -> client.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService(),
                (names, prefixes) -> client.control().listServices(ListServicesRequest.newBuilder()
                        .setFilters(
                                ListServicesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getServicesList(),
                all -> all.list().stream().map(service -> service.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Node> nodes(OsmiaClient client) {
        return new Catalog.Calls<>(
                "node",
                id -> client.control().getNode(GetNodeRequest.newBuilder().setNodeId(id).build()).getNode(),
                (names, prefixes) -> client.control().listNodes(ListNodesRequest.newBuilder()
                        .setFilters(ListNodesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getNodesList(),
                all -> all.list().stream().map(NodeName::of));
    }

    static Catalog.Calls<Network> networks(OsmiaClient client) {
        return new Catalog.Calls<>(
                "network",
                id -> client.control().getNetwork(GetNetworkRequest.newBuilder().setNetworkId(id).build()).getNetwork(),
                (names, prefixes) -> client.control().listNetworks(ListNetworksRequest.newBuilder()
                        .setFilters(
                                ListNetworksRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getNetworksList(),
                all -> all.list().stream().map(network -> network.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Volume> volumes(OsmiaClient client) {
        return new Catalog.Calls<>(
                "volume",
                id -> client.control().getVolume(GetVolumeRequest.newBuilder().setVolumeId(id).build()).getVolume(),
                (names, prefixes) -> client.control().listVolumes(ListVolumesRequest.newBuilder()
                        .setFilters(
                                ListVolumesRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getVolumesList(),
                all -> all.list().stream().map(volume -> volume.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Secret> secrets(OsmiaClient client) {
        return new Catalog.Calls<>(
                "secret",
                id -> client.control().getSecret(GetSecretRequest.newBuilder().setSecretId(id).build()).getSecret(),
                (names, prefixes) -> client.control().listSecrets(ListSecretsRequest.newBuilder()
                        .setFilters(
                                ListSecretsRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getSecretsList(),
                all -> all.list().stream().map(secret -> secret.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Config> configs(OsmiaClient client) {
        return new Catalog.Calls<>(
                "config",
                id -> client.control().getConfig(GetConfigRequest.newBuilder().setConfigId(id).build()).getConfig(),
                (names, prefixes) -> client.control().listConfigs(ListConfigsRequest.newBuilder()
                        .setFilters(
                                ListConfigsRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getConfigsList(),
                all -> all.list().stream().map(config -> config.getSpec().getAnnotations().getName()));
    }

    static Catalog.Calls<Cluster> clusters(OsmiaClient client) {
        return new Catalog.Calls<>(
                "cluster",
                id -> client.control().getCluster(GetClusterRequest.newBuilder().setClusterId(id).build()).getCluster(),
                (names, prefixes) -> client.control().listClusters(ListClustersRequest.newBuilder()
                        .setFilters(
                                ListClustersRequest.Filters.newBuilder().addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getClustersList(),
                all -> all.list().stream().map(cluster -> cluster.getSpec().getAnnotations().getName()));
    }
}
