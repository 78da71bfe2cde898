package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.metrics.Metric;
import io.osmia.api.metrics.PluginMetrics;
import io.osmia.pluginhost.checks.PluginMetricsChecks;
import java.util.List;
import org.junit.jupiter.api.Test;

class PluginMetricsTest extends PluginMetricsTck {

    private static final Metric PRICE = Metric.gauge("price", "The price of a node", 1);

    @Override
    protected PluginMetrics open() {
        return () -> List.of(PRICE.with("node", "a"), PRICE.with("node", "b"));
    }

    @Test
    void aRepeatedSeriesAndASecondTypeAreFlaws() {
        assertThat(PluginMetricsChecks.all(List.of(PRICE, PRICE))).get().asString().contains("twice");
        assertThat(PluginMetricsChecks.all(List.of(PRICE, Metric.counter("price", "", 1).with("node", "a")))).get()
                .asString().contains("two types");
    }
}
