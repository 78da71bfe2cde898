package io.osmia.scheduler.internal.preemption;

import io.osmia.api.ResourceAmounts;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TakenPort;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The resources and host ports that a node lacks for a task. */
final class Shortage {

    private final long nanoCpus;
    private final long memoryBytes;
    private final SortedMap<String, Long> generic = new TreeMap<>();
    private final List<TakenPort> ports;

    Shortage(Task task, NodeState node) {
        ResourceAmounts wanted = Facts.amounts(NodeState.reservation(task));
        ResourceAmounts free = node.available();
        nanoCpus = wanted.nanoCpus() - free.nanoCpus();
        memoryBytes = wanted.memoryBytes() - free.memoryBytes();
        wanted.discrete().forEach((kind, count) -> generic.put(kind,
                count - free.discrete().getOrDefault(kind, 0L) - free.named().getOrDefault(kind, List.of()).size()));
        ports = new ArrayList<>(TakenPort.of(task));
        ports.removeIf(port -> !node.uses(port));
    }

    /** How much the end of another task helps: up to 1 for each resource and each port that is short. */
    double coveredBy(Task other) {
        Resources reserved = NodeState.reservation(other);
        double covered = share(reserved.getNanoCpus(), nanoCpus) + share(reserved.getMemoryBytes(), memoryBytes);
        for (GenericResource resource : reserved.getGenericList()) {
            DiscreteGenericResource amount = resource.getDiscreteResourceSpec();
            covered += share(amount.getValue(), generic.getOrDefault(amount.getKind(), 0L));
        }
        for (TakenPort port : ports) {
            covered += TakenPort.of(other).contains(port) ? 1 : 0;
        }
        return covered;
    }

    private static double share(long freed, long missing) {
        return missing <= 0 ? 0 : Math.min(1, (double) freed / missing);
    }
}
