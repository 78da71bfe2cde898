package io.osmia.metrics;

import io.osmia.roles.ClusterHealth;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.NodeUsage;
import io.osmia.roles.RouteTraffic;
import io.osmia.roles.WorkerRole;
import io.osmia.roles.loops.Defects;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.text.HostPort;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static io.osmia.settings.node.NodeSetting.LISTEN_METRICS;

/**
 * Serves the node's metrics if an address is configured, in any role. An address that is in use is only logged, so that
 * the node still starts.
 */
@Component(service = {}, immediate = true)
public final class MetricsComponent {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsComponent.class);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable WorkerRole node;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ManagerRole manager;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Leadership leadership;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Store store;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable NodeUsage usage;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ClusterHealth health;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable RouteTraffic traffic;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable PluginSnapshots plugins;

    private final SchedulingDelay delay;
    private final Defects defects = new Defects();
    private final LogDelays log;
    private final @Nullable MetricsServer server;

    @Activate
    public MetricsComponent(
            @Reference NodeSettings settings, @Reference SchedulingDelay delay, @Reference LogDelays log) {
        this.delay = delay;
        this.log = log;
        this.server =
                settings.get(LISTEN_METRICS).isEmpty() ? null : open(HostPort.parse(settings.get(LISTEN_METRICS)));
    }

    private @Nullable MetricsServer open(HostPort wanted) {
        // Other machines can read the metrics only if the setting names a host.
        HostPort address = wanted.host().isEmpty() ? wanted.withHost("127.0.0.1") : wanted;
        try {
            MetricsServer opened = new MetricsServer(address, this::metrics);
            LOG.info("metrics on http://{}/metrics", opened.address());
            return opened;
        } catch (IOException e) {
            defects.begin("port", "the metrics cannot be served on " + address);
            LOG.error("metrics: {}; the node continues without them", e.getMessage());
            return null;
        }
    }

    private MetricSnapshots metrics() {
        return Gauges.of(
                Optional.ofNullable(node),
                manager != null,
                leadership != null,
                Optional.ofNullable(store).map(Store::view),
                Stream.of(List.of(delay.snapshot()), log.snapshot(), tasks(), problems(), routes(), ofPlugins())
                        .<MetricSnapshot>flatMap(List::stream)
                        .toList());
    }

    /** Only the leader has them, so that a rule fires once. */
    private List<MetricSnapshot> problems() {
        ClusterHealth cluster = health;
        return cluster == null || leadership == null ? List.of() : HealthMetrics.of(cluster.problemsAndServices());
    }

    private List<MetricSnapshot> routes() {
        return traffic instanceof RouteTraffic leader ? RouteMetrics.of(leader.totals()) : List.of();
    }

    private List<MetricSnapshot> ofPlugins() {
        try {
            return plugins instanceof PluginSnapshots present ? present.all() : List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<MetricSnapshot> tasks() {
        NodeUsage tasks = usage;
        try {
            return tasks == null ? List.of() : TaskMetrics.of(tasks.counters());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** The address of the metrics server; empty if none runs. */
    Optional<HostPort> address() {
        return Optional.ofNullable(server).map(MetricsServer::address);
    }

    @Deactivate
    void close() {
        defects.clear();
        if (server != null) {
            server.close();
        }
    }
}
