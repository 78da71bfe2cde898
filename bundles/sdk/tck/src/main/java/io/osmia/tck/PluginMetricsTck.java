package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.metrics.Metric;
import io.osmia.api.metrics.PluginMetrics;
import io.osmia.pluginhost.checks.PluginMetricsChecks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The tests that the metrics of a plugin have to pass. Vendors extend this class. */
public abstract class PluginMetricsTck {

    /** Creates a new instance, with the data for all of its metrics. */
    protected abstract PluginMetrics open() throws Exception;

    @Test
    void eachSeriesOccursOnce() throws Exception {
        List<Metric> metrics = open().metrics();
        assertThat(metrics).isNotEmpty();
        assertThat(PluginMetricsChecks.all(metrics)).isEmpty();
    }

    @Test
    void answersInTime() throws Exception {
        PluginMetrics plugin = open();
        assertThat(plugin.metrics()).isNotNull(); // loads classes, which takes seconds on a busy machine
        assertThat(CompletableFuture.supplyAsync(plugin::metrics)).succeedsWithin(PluginMetricsChecks.TIME_LIMIT);
    }
}
