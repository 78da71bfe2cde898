package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Optional;

/** The strategies of a submitted service (rules 4.4.11 and 4.4.13). */
final class StrategyRules {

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
                .map(Refusal::invalid);
    }
}
