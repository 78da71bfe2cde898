package com.example.prices;

import io.osmia.api.metrics.Metric;
import io.osmia.api.metrics.PluginMetrics;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;

/** The prices that the controller has read. They are only in memory: each leader, and each new version, reads them anew. */
@Component(service = {Prices.class, PluginMetrics.class})
public final class Prices implements PluginMetrics {

    private volatile Map<String, Double> byHostname = Map.of();
    private volatile Runnable onChange = () -> {};

    void set(Map<String, Double> prices) {
        if (!prices.equals(byHostname)) {
            byHostname = Map.copyOf(prices);
            onChange.run();
        }
    }

    /** Empty until they are loaded. The map never changes. */
    Map<String, Double> byHostname() {
        return byHostname;
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }

    @Override
    public List<Metric> metrics() {
        return byHostname.entrySet().stream()
                .map(price -> Metric.gauge("price", "The price of a node", price.getValue()).with("node", price.getKey()))
                .toList();
    }
}
