package io.osmia.listener.services;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.settings.node.NodeSettings;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.By;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.AutoscalingGrpc;
import io.osmia.wire.osmia.ClusterBackupsGrpc;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.DashboardsGrpc;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The refusals of requests that need an {@link OptionalBundle}. */
public final class MissingBundles {

    private static final Map<String, OptionalBundle> BY_SERVICE = Map.of(
            AutoscalingGrpc.SERVICE_NAME, OptionalBundle.AUTOSCALER,
            ClusterBackupsGrpc.SERVICE_NAME, OptionalBundle.BACKUPS,
            ContainersGrpc.SERVICE_NAME, OptionalBundle.CONTAINERS,
            ContainerNetworksGrpc.SERVICE_NAME, OptionalBundle.CONTAINERS,
            DashboardsGrpc.SERVICE_NAME, OptionalBundle.DASHBOARD);

    private MissingBundles() {}

    /** For a call that this manager would have to answer (rule 8.10.2). */
    public static Optional<Status> refusal(MethodDescriptor<?, ?> method, NodeSettings own) {
        return Optional.ofNullable(method.getServiceName()).map(BY_SERVICE::get).filter(own::lacks)
                .map(bundle -> status(bundle, KnownService.shortName(method), own.hostname()));
    }

    /** For a request that begins to use a feature (rule 8.10.3). */
    static Optional<Status> refusal(Feature feature, View view) {
        return feature.bundle().flatMap(bundle -> lacking(bundle, view.find(Table.NODES, By.ALL))
                .map(nodes -> status(bundle, feature.text(), nodes)));
    }

    private static Optional<String> lacking(OptionalBundle bundle, List<Node> nodes) {
        if (bundle.servesTasks()) {
            boolean all = !nodes.isEmpty() && nodes.stream().allMatch(bundle::isMissingOn);
            return all ? Optional.of("all nodes") : Optional.empty();
        }
        List<String> managers = nodes.stream().filter(node -> Feature.mayLead(node) && bundle.isMissingOn(node))
                .map(node -> node.getDescription().getHostname()).sorted().toList();
        return managers.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", managers));
    }

    private static Status status(OptionalBundle bundle, String subject, String nodes) {
        return RefusalCode.BUNDLE_MISSING.about(bundle.toString())
                .on(Status.FAILED_PRECONDITION.withDescription(bundle.refusal(subject, nodes)));
    }
}
