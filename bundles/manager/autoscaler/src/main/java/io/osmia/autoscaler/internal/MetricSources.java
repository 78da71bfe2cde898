package io.osmia.autoscaler.internal;

import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.pluginhost.Attempts;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.settings.Autoscale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The installed metric sources, and the containment of their faults (rule 3.11.6). Thread-safe. */
public final class MetricSources {

    private static final Logger LOG = LoggerFactory.getLogger(MetricSources.class);

    /** Texts of plugins become part of the stored history. */
    private static final int LONGEST_TEXT = 300;

    /** A source with the properties that it stated at its registration. */
    private record Source(InstalledPlugin<MetricSource> installed, String unit, boolean readsUsage) {}

    private final Attempts attempts;
    private final Containment containment = new Containment();
    private final Map<Long, Source> sources = new ConcurrentHashMap<>();

    /** The sources and services whose last reading has failed, so that the log does not get the fault in each period. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    public MetricSources(Attempts attempts) {
        this.attempts = attempts;
    }

    /** @param serviceId the id of its registration */
    public void add(MetricSource source, Version version, long serviceId) {
        InstalledPlugin<MetricSource> unnamed =
                new InstalledPlugin<>(source, source.getClass().getName(), version, serviceId);
        try {
            sources.put(serviceId, call(unnamed, () -> new Source(
                    new InstalledPlugin<>(source, source.name().strip(), version, serviceId), shortened(source.unit()),
                    source.readsUsage())));
        } catch (PluginFault fault) {
            LOG.error("metric source {}; it is not used", fault.getMessage(), fault);
        }
    }

    public void remove(long serviceId) {
        sources.remove(serviceId);
    }

    /** See {@link Containment#trouble}. */
    Optional<String> trouble(long serviceId) {
        return containment.trouble(serviceId);
    }

    boolean readsUsage(String metric) {
        return named(metric).filter(Source::readsUsage).isPresent();
    }

    private Optional<Source> named(String metric) {
        return sources.values().stream()
                .filter(source -> source.installed().name().equals(metric))
                .reduce((one, other) -> one.installed().supersedes(other.installed()) ? one : other);
    }

    /** Waits for the source. Without one, and after a fault, the reading is missing and names the cause. */
    Measurement measure(Autoscale.Target target, ScaledService service) {
        return named(target.metric())
                .map(source -> new Measurement(target, source.unit(), read(source.installed(), service)))
                .orElseGet(() -> new Measurement(target, "",
                        Reading.missing("the leader has no such metric source; available: "
                                + sources.values().stream().map(source -> source.installed().name()).distinct().sorted()
                                        .toList())));
    }

    /** One call at a time, so a source that hangs costs one thread. */
    private Reading read(InstalledPlugin<MetricSource> source, ScaledService service) {
        String pair = source.label() + " " + service.name();
        synchronized (source) {
            if (containment.setAside(source)) {
                return Reading.missing(shortened(trouble(source.serviceId()).orElse("it is disabled")));
            }
            try {
                Reading reading = call(source,
                        () -> Objects.requireNonNull(source.plugin().measure(service), "its reading is null"));
                containment.success(source);
                failing.remove(pair);
                return new Reading(reading.load(), shortened(reading.gap()));
            } catch (PluginFault fault) {
                if (failing.add(pair)) {
                    LOG.warn("service {} keeps its replicas: metric source {}", service.name(), fault.getMessage(),
                            fault.getCause());
                }
                if (containment.count(fault, service.name())) {
                    LOG.error("metric source {} is disabled until it is replaced", source.label());
                }
                return Reading.missing(shortened(String.valueOf(fault.getMessage())));
            }
        }
    }

    private <T> T call(InstalledPlugin<MetricSource> source, Callable<T> call) {
        return attempts.run(tracker -> tracker.ask(source, call));
    }

    private static String shortened(String text) {
        return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text;
    }
}
