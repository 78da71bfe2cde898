package io.osmia.autoscaler.internal;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.ScaledService;
import io.osmia.api.scaling.ScaledService.TaskLoad;
import io.osmia.model.TaskFacts;
import io.osmia.roles.ClusterUsage;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Answers probes: asks the nodes for the usage of tasks where a source needs it, and then the sources. */
public final class Measurer {

    private final ClusterUsage nodes;
    private final MetricSources sources;
    private final Executor threads;

    /** @param threads runs work that blocks, so that a slow source delays only its own services */
    public Measurer(ClusterUsage nodes, MetricSources sources, Executor threads) {
        this.nodes = nodes;
        this.sources = sources;
        this.threads = threads;
    }

    /** Returns at once. The answer to each probe comes from one of the threads. */
    public void measure(List<Probe> probes, BiConsumer<Probe, List<Measurement>> answers) {
        threads.execute(() -> {
            Map<String, TaskUsage> usage = usage(probes.stream().filter(this::needsUsage).toList());
            probes.forEach(probe -> threads.execute(() -> answers.accept(probe, read(probe, usage))));
        });
    }

    private boolean needsUsage(Probe probe) {
        return probe.settings().targets().stream().anyMatch(target -> sources.readsUsage(target.metric()));
    }

    private Map<String, TaskUsage> usage(List<Probe> probes) {
        return nodes.measure(
                probes.stream().flatMap(probe -> probe.running().stream()).toList(),
                probes.stream().filter(Probe::fresh).flatMap(probe -> probe.running().stream()).map(Task::getId)
                        .collect(Collectors.toSet()));
    }

    private List<Measurement> read(Probe probe, Map<String, TaskUsage> usage) {
        ServiceSpec spec = probe.service().getSpec();
        ScaledService service = new ScaledService(
                spec.getAnnotations().getName(),
                ServiceSettings.AUTOSCALE_QUERY.of(spec),
                amounts(spec.getTask().getResources().getReservations()),
                amounts(spec.getTask().getResources().getLimits()),
                probe.tasks().stream()
                        .map(task -> load(spec, task, usage.getOrDefault(task.getId(), TaskUsage.getDefaultInstance())))
                        .toList());
        return probe.settings().targets().stream().map(target -> sources.measure(target, service)).toList();
    }

    private static ResourceAmounts amounts(Resources resources) {
        return new ResourceAmounts(resources.getNanoCpus(), resources.getMemoryBytes(), Map.of(), Map.of());
    }

    /** A negative figure from a node counts as unknown; otherwise it would be held against the source. */
    private static TaskLoad load(ServiceSpec spec, Task task, TaskUsage usage) {
        return new TaskLoad(
                spec.getAnnotations().getName() + "." + task.getSlot(),
                usage.hasNanoCpus() && usage.getNanoCpus() >= 0 ? OptionalLong.of(usage.getNanoCpus())
                        : OptionalLong.empty(),
                usage.hasMemoryBytes() && usage.getMemoryBytes() >= 0 ? OptionalLong.of(usage.getMemoryBytes())
                        : OptionalLong.empty(),
                TaskFacts.isRunning(task) ? usage.getProblem() : "it is " + task.getStatus().getState());
    }
}
