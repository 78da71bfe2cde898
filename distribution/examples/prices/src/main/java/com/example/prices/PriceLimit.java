package com.example.prices;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.RetryAware;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Keeps a service with the label {@code prices.max} off the nodes that cost more. */
@Component(service = NodeFilter.class)
public final class PriceLimit implements NodeFilter, RetryAware {

    private final Prices prices;

    @Activate
    public PriceLimit(@Reference Prices prices) {
        this.prices = prices;
    }

    @Override
    public String name() {
        return "price-limit";
    }

    @Override
    public void retryWith(Runnable retry) {
        prices.onChange(retry);
    }

    @Override
    public Optional<Veto> veto(TaskGroup group, Candidate candidate) {
        String limit = group.serviceLabels().get("prices.max");
        if (limit == null) {
            return Optional.empty();
        }
        if (!limit.matches("[0-9]+([.][0-9]+)?")) {
            return Optional.of(new Veto("the label prices.max is no number", true));
        }
        Map<String, Double> now = prices.byHostname();
        if (now.isEmpty()) {
            // A temporary veto refuses no update of this plugin, whose trial comes before the controller's first run.
            return Optional.of(new Veto("the prices are not loaded yet", false));
        }
        return now.getOrDefault(candidate.node().hostname(), Double.MAX_VALUE) <= Double.parseDouble(limit)
                ? Optional.empty()
                : Optional.of(new Veto("price above " + limit, true));
    }
}
