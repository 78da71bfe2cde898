package io.osmia.metrics;

import io.osmia.api.metrics.Metric;
import io.osmia.api.metrics.PluginMetrics;
import io.osmia.pluginhost.PluginServices;
import io.osmia.pluginhost.checks.PluginMetricsChecks;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the metrics of plugins. One that fails or hangs loses its own metrics, and no others. Thread-safe. */
@Component(service = PluginSnapshots.class)
public final class PluginSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(PluginSnapshots.class);

    private final BundleContext context;
    /** The calls that have not returned, so that a plugin that hangs keeps only one thread. */
    private final Map<ServiceReference<?>, FutureTask<List<Metric>>> calls = new ConcurrentHashMap<>();

    @Activate
    public PluginSnapshots(BundleContext context) {
        this.context = context;
    }

    List<MetricSnapshot> all() throws InterruptedException {
        Map<ServiceReference<PluginMetrics>, FutureTask<List<Metric>>> asked = new TreeMap<>();
        services().forEach(service -> asked.put(service, ask(service)));
        long end = System.nanoTime() + PluginMetricsChecks.TIME_LIMIT.toNanos();
        Map<String, MetricSnapshot> byName = new TreeMap<>();
        Map<String, Boolean> answered = new TreeMap<>();
        for (Map.Entry<ServiceReference<PluginMetrics>, FutureTask<List<Metric>>> call : asked.entrySet()) {
            if (!(call.getKey().getBundle() instanceof Bundle bundle)) {
                continue; // it was just uninstalled
            }
            String plugin = PluginServices.pluginName(bundle);
            try {
                List<Metric> metrics = call.getValue().get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                // Two versions of a plugin run for a moment during its update.
                snapshots(plugin, metrics).forEach(one -> byName.putIfAbsent(one.getMetadata().getName(), one));
                answered.putIfAbsent(plugin, true);
            } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
                LOG.debug("metrics: plugin {} gives none", plugin, e);
                answered.put(plugin, false);
            }
        }
        GaugeSnapshot.Builder up = GaugeSnapshot.builder().name("osmia_plugins_metrics_up")
                .help("Whether a plugin has given valid metrics in time");
        answered.forEach((plugin, works) -> up
                .dataPoint(new GaugeDataPointSnapshot(works ? 1 : 0, Labels.of("plugin", plugin), null)));
        return Stream.concat(Stream.of(up.build()), byName.values().stream()).toList();
    }

    private Collection<ServiceReference<PluginMetrics>> services() {
        try {
            return context.getServiceReferences(PluginMetrics.class, null);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("there is no filter", e);
        }
    }

    private FutureTask<List<Metric>> ask(ServiceReference<PluginMetrics> service) {
        FutureTask<List<Metric>> call = new FutureTask<>(() -> {
            try {
                return List.copyOf(context.getService(service).metrics());
            } finally {
                calls.remove(service);
            }
        });
        if (calls.putIfAbsent(service, call) instanceof FutureTask<List<Metric>> earlier) {
            return earlier;
        }
        Thread.ofPlatform().daemon().name("plugin-metrics").start(call);
        return call;
    }

    private static List<MetricSnapshot> snapshots(String plugin, List<Metric> metrics) {
        PluginMetricsChecks.all(metrics).ifPresent(flaw -> {
            throw new IllegalArgumentException(flaw.summary());
        });
        return metrics.stream().collect(Collectors.groupingBy(Metric::name)).values().stream()
                .map(series -> snapshot("osmia_plugin_" + plugin.replace('-', '_') + "_", series)).toList();
    }

    private static MetricSnapshot snapshot(String prefix, List<Metric> series) {
        Metric first = series.getFirst();
        MetricMetadata about =
                new MetricMetadata(PrometheusNaming.sanitizeMetricName(prefix + first.name()), first.help());
        return switch (first.type()) {
            case GAUGE -> new GaugeSnapshot(about,
                    series.stream().map(one -> new GaugeDataPointSnapshot(one.value(), labels(one), null)).toList());
            case COUNTER -> new CounterSnapshot(about,
                    series.stream().map(one -> new CounterDataPointSnapshot(one.value(), labels(one), null, 0))
                            .toList());
        };
    }

    private static Labels labels(Metric metric) {
        Labels.Builder labels = Labels.builder();
        metric.labels().forEach(labels::label);
        return labels.build();
    }
}
