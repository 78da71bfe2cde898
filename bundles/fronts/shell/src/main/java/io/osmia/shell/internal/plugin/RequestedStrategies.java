package io.osmia.shell.internal.plugin;

import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StrategyWeight;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The strategies that services request: by their own label, else by the cluster's label, else the default.
 *
 * @param services the number of services for each strategy; 0 for a strategy that only the cluster names
 */
record RequestedStrategies(Map<String, Long> services) {

    private static final String LABEL = ServiceSettings.STRATEGY.key();
    private static final String OTHERWISE = "spread";

    static RequestedStrategies ask(NodeConnection session) {
        Map<String, Long> services = new TreeMap<>();
        String common = session.control().listClusters(ListClustersRequest.getDefaultInstance()).getClustersList()
                .stream()
                .map(cluster -> named(cluster.getSpec().getAnnotations(), ""))
                .findFirst()
                .orElse("");
        if (!common.isEmpty()) {
            StrategyWeight.parse(common).forEach(part -> services.put(part.name(), 0L));
        }
        String usual = common.isEmpty() ? OTHERWISE : common;
        for (Service service : session.control().listServices(ListServicesRequest.getDefaultInstance())
                .getServicesList()) {
            StrategyWeight.parse(named(service.getSpec().getAnnotations(), usual))
                    .forEach(part -> services.merge(part.name(), 1L, Long::sum));
        }
        return new RequestedStrategies(services);
    }

    /** An empty label counts as absent, as in the scheduler. */
    private static String named(Annotations annotations, String otherwise) {
        String label = annotations.getLabelsOrDefault(LABEL, "");
        return label.isEmpty() ? otherwise : label;
    }

    Set<String> names() {
        return services.keySet();
    }

    long by(String strategy) {
        return services.getOrDefault(strategy, 0L);
    }
}
