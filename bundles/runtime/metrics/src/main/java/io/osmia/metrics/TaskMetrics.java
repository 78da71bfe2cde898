package io.osmia.metrics;

import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Task;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;

/** The processor time and memory of the tasks on this node. */
final class TaskMetrics {

    private TaskMetrics() {}

    static List<MetricSnapshot> of(Map<Task, TaskUsage> tasks) {
        CounterSnapshot.Builder processor =
                CounterSnapshot.builder().name("osmia_task_cpu_seconds").help("CPU time of a task on this node");
        GaugeSnapshot.Builder memory =
                GaugeSnapshot.builder().name("osmia_task_memory_bytes")
                        .help("Memory of a task on this node, without caches");
        tasks.forEach((task, usage) -> {
            Labels labels = Labels.of(
                    "service", task.getServiceAnnotations().getName(),
                    "slot", Long.toUnsignedString(task.getSlot()),
                    "task_id", task.getId());
            if (usage.hasCpuNanos() && usage.getCpuNanos() >= 0) {
                processor.dataPoint(
                        CounterDataPointSnapshot.builder().labels(labels).value(usage.getCpuNanos() / 1e9).build());
            }
            if (usage.hasMemoryBytes()) {
                memory.dataPoint(
                        GaugeDataPointSnapshot.builder().labels(labels).value((double) usage.getMemoryBytes()).build());
            }
        });
        return List.of(processor.build(), memory.build());
    }
}
