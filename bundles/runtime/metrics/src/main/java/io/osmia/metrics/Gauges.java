package io.osmia.metrics;

import static io.osmia.store.RecordKind.JOB_RUNS;
import io.osmia.roles.WorkerRole;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The node's gauges, with SwarmKit's metric names (rule 9.4). */
final class Gauges {

    private Gauges() {}

    /**
     * @param node empty until the node has a certificate
     * @param state of the cluster; empty on workers, whose numbers are 0
     * @param more metrics that are not counted from the state
     */
    static MetricSnapshots of(
            Optional<WorkerRole> node, boolean manager, boolean leader, Optional<View> state,
            List<MetricSnapshot> more) {
        List<MetricSnapshot> all = new ArrayList<>(List.of(
                info(node),
                gauge("swarm_node_manager", "Whether this node is a manager", manager ? 1 : 0),
                gauge("swarm_manager_leader", "Whether this manager is the leader", leader ? 1 : 0),
                nodes(state),
                tasks(state),
                count("services", Table.SERVICES, state),
                count("networks", Table.NETWORKS, state),
                count("secrets", Table.SECRETS, state),
                count("configs", Table.CONFIGS, state),
                gauge("osmia_call_memory_bytes", "Memory that requests and answers hold", MemoryBudget.PROCESS.used()),
                gauge("osmia_call_memory_limit_bytes", "Limit of that memory", MemoryBudget.PROCESS.capacity()),
                lastSuccesses(state)));
        all.addAll(more);
        return new MetricSnapshots(all);
    }

    private static MetricSnapshot info(Optional<WorkerRole> node) {
        InfoSnapshot.Builder info = InfoSnapshot.builder().name("swarm_node").help("Ids of this node and its cluster");
        node.ifPresent(role -> info.dataPoint(InfoDataPointSnapshot.builder()
                .labels(Labels.of("swarm_id", role.clusterId(), "node_id", role.nodeId()))
                .build()));
        return info.build();
    }

    private static MetricSnapshot nodes(Optional<View> state) {
        Map<NodeStatus.State, Integer> counts = new EnumMap<>(NodeStatus.State.class);
        state.ifPresent(view -> view.find(Table.NODES, By.ALL)
                .forEach(node -> counts.merge(node.getStatus().getState(), 1, Integer::sum)));
        return byState("swarm_manager_nodes", "Nodes of the cluster by state", NodeStatus.State.values(),
                each -> counts.getOrDefault(each, 0));
    }

    /** Counts through the store's index by state, which is fast even for 100,000 tasks. */
    private static MetricSnapshot tasks(Optional<View> state) {
        return byState("swarm_manager_tasks_total", "Tasks of the cluster by state", TaskState.values(),
                each -> state.map(view -> view.find(Table.TASKS, By.observed(each)).size()).orElse(0));
    }

    /** A job that has never succeeded has the value 0, so that an alert on the age finds it too. */
    private static MetricSnapshot lastSuccesses(Optional<View> state) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder()
                .name("osmia_job_last_success_timestamp_seconds")
                .help("End of the last successful run of a periodic job");
        state.ifPresent(view -> JOB_RUNS.keys(view).forEach(id -> {
            Service job = view.get(Table.SERVICES, id);
            if (job != null) {
                gauge.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("service", job.getSpec().getAnnotations().getName()))
                        .value(JOB_RUNS.get(view, id).getLastSuccess().getSeconds())
                        .build());
            }
        }));
        return gauge.build();
    }

    private static MetricSnapshot count(String objects, Table<?> table, Optional<View> state) {
        return gauge(
                "swarm_manager_" + objects + "_total",
                "Number of " + objects + " in the cluster",
                state.map(view -> view.count(table)).orElse(0));
    }

    /**
     * Has a series for every state of the protocol, also without objects, because series that disappear are hard to
     * query.
     */
    private static <S extends Enum<S>> MetricSnapshot byState(
            String name, String help, S[] states, ToIntFunction<S> count) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        for (S state : states) {
            if (!state.name().equals("UNRECOGNIZED")) {
                gauge.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("state", state.name().toLowerCase(Locale.ROOT)))
                        .value(count.applyAsInt(state))
                        .build());
            }
        }
        return gauge.build();
    }

    private static MetricSnapshot gauge(String name, String help, long value) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(GaugeDataPointSnapshot.builder().value((double) value).build())
                .build();
    }
}
