package io.osmia.control.calls;

import io.osmia.control.Redaction;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.GetClusterRequest;
import io.osmia.wire.swarmkit.GetClusterResponse;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListClustersResponse;

/** Reads of the cluster object (rule 1.8.3). Responses contain no keys. */
public final class ClusterQueries {

    private final StoreAccess store;

    public ClusterQueries(StoreAccess store) {
        this.store = store;
    }

    public GetClusterResponse get(GetClusterRequest request) {
        Cluster cluster = StoreAccess.existing(store.view(), Table.CLUSTERS, request.getClusterId());
        return GetClusterResponse.newBuilder()
                .setCluster(shown(cluster))
                .build();
    }

    public ListClustersResponse list(ListClustersRequest request) {
        ListClustersRequest.Filters filters = request.getFilters();
        return ListClustersResponse.newBuilder()
                .addAllClusters(new Selection<>(
                        Table.CLUSTERS, (Cluster cluster) -> cluster.getSpec().getAnnotations().getName())
                        .names(filters.getNamesList())
                        .namePrefixes(filters.getNamePrefixesList())
                        .idPrefixes(filters.getIdPrefixesList())
                        .labels(
                                filters.getLabelsMap(),
                                cluster -> cluster.getSpec().getAnnotations().getLabelsMap())
                        .from(store.view())
                        .stream()
                        .map(ClusterQueries::shown)
                        .toList())
                .build();
    }

    private static Cluster shown(Cluster cluster) {
        return Caller.isViewer() || ClientRole.isLimited(Caller.currentRole()) ? Redaction.clusterWithoutTokens(cluster)
                : Redaction.cluster(cluster);
    }
}
