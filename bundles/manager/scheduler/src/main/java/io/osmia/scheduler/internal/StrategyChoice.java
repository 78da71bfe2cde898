package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * Which strategy is to place a task: the service's label, else the cluster's, else spread.
 *
 * @param name its name, or several with weights
 * @param insists whether a label names the strategy; the built-in order may then not replace it
 */
public record StrategyChoice(String name, boolean insists) {

    static final String LABEL = ServiceSettings.STRATEGY.key();
    /** Names the strategy in shadow (rule 4.4.10). */
    static final String SHADOW = ServiceSettings.SHADOW.key();
    static final String DEFAULT = "spread";

    private static final StrategyChoice UNNAMED = new StrategyChoice(DEFAULT, false);

    static StrategyChoice of(View view, TaskGroup group) {
        return labelled(view, group, LABEL).orElse(UNNAMED);
    }

    /** Whether one of the service's strategies is an installed {@link GangStrategy}. */
    public static boolean isGang(View view, Service service, PluginSet installed) {
        ServiceSpec spec = service.getSpec();
        String name = of(view, Group.forPlugins(service.getId(), spec.getAnnotations(), spec.getTask(), 1)).name();
        return StrategyWeight.parse(name).stream().flatMap(part -> installed.strategy(part.name()).stream())
                .anyMatch(strategy -> strategy.plugin() instanceof GangStrategy);
    }

    /** The strategy that is to be compared with the one that places the task. */
    static Optional<StrategyChoice> shadow(View view, TaskGroup group) {
        return labelled(view, group, SHADOW);
    }

    private static Optional<StrategyChoice> labelled(View view, TaskGroup group, String label) {
        String own = group.serviceLabels().getOrDefault(label, "");
        if (!own.isEmpty()) {
            return Optional.of(new StrategyChoice(own, true));
        }
        List<Cluster> clusters = view.find(Table.CLUSTERS, By.ALL);
        String common = clusters.isEmpty()
                ? ""
                : clusters.getFirst().getSpec().getAnnotations().getLabelsOrDefault(label, "");
        return common.isEmpty() ? Optional.empty() : Optional.of(new StrategyChoice(common, true));
    }
}
