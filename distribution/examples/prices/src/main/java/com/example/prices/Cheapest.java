package com.example.prices;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Prefers the cheapest node. */
@Component
public final class Cheapest implements SchedulingStrategy {

    private final Prices prices;

    @Activate
    public Cheapest(@Reference Prices prices) {
        this.prices = prices;
    }

    @Override
    public String name() {
        return "cheapest";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        // Read once: an order must not change while the scheduler sorts.
        Map<String, Double> now = prices.byHostname();
        return Comparator.comparing((Candidate node) -> node.recentFailures() >= 5)
                .thenComparing(node -> now.getOrDefault(node.node().hostname(), Double.MAX_VALUE))
                .thenComparingInt(Candidate::activeTasks);
    }
}
