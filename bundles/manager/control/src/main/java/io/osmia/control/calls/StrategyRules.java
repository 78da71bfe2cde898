package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.View;
import io.osmia.text.ErrorText;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The strategies and the executor of a submitted service (rules 4.4.11 and 4.4.13). */
public final class StrategyRules {

    private StrategyRules() {}

    /**
     * Calls plugins, so it must not be used within a transaction.
     *
     * @param stored the present spec, or the default instance. An objection that it has too is no refusal, so that the service can
     *     still be scaled
     */
    static Optional<Refusal> check(View view, ServiceSpec spec, ServiceSpec stored, PlacementRules placement) {
        return StrategyWeight.problem(spec.getAnnotations(), stored.getAnnotations())
                .or(() -> placement.strategyObjections(view, spec).stream()
                        .filter(text -> !stored.hasTask() || !placement.strategyObjections(view, stored).contains(text))
                        .findFirst())
                .or(() -> placement.executorObjection(view, spec)
                        .filter(text -> !stored.hasTask()
                                || !placement.executorObjection(view, stored).equals(Optional.of(text))))
                .map(Refusal::invalid);
    }

    /** Warnings of the strategies that changed labels name, and the leader lacks. That is no refusal: the plugin may come later. */
    public static List<String> missing(Annotations wanted, Annotations stored, PlacementRules placement) {
        Set<String> installed = placement.strategies();
        List<String> warnings = new ArrayList<>();
        for (String key : List.of(ServiceSettings.STRATEGY.key(), ServiceSettings.SHADOW.key())) {
            String value = wanted.getLabelsOrDefault(key, "");
            if (installed.isEmpty() || value.isEmpty() || value.equals(stored.getLabelsOrDefault(key, ""))) {
                continue;
            }
            String effect = key.equals(ServiceSettings.SHADOW.key()) ? "nothing is compared" : "new tasks wait for it";
            for (StrategyWeight part : StrategyWeight.parse(value)) {
                if (!installed.contains(part.name())) {
                    String name = ErrorText.shortened(part.name());
                    warnings.add("strategy " + name + " is not installed, so " + effect
                            + Nearest.withHint(Nearest.question(name, installed), "'osmia strategy ls' lists them"));
                }
            }
        }
        return warnings;
    }
}
