package io.osmia.volumerecords;

import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services that share local data, and the placements of one round that the view does not show yet. */
final class SharingServices {

    private record Reservation(String serviceId, String nodeId, String name) {}

    private final View view;
    private final Set<Reservation> reserved = new HashSet<>();
    private final Map<String, String> nodeByService = new HashMap<>();

    /** The first slots of the services, by the names that one of them writes. Made at the first use. */
    private @Nullable Map<String, List<DataUse>> byVolume;

    SharingServices(View view) {
        this.view = view;
    }

    void placed(Task task) {
        nodeByService.putIfAbsent(task.getServiceId(), task.getNodeId());
    }

    /** Keeps the other replicas from the copy. */
    void reserve(DataUse use, Copy copy) {
        reserved.add(new Reservation(use.task().getServiceId(), copy.nodeId(), copy.name()));
    }

    boolean isReserved(DataUse use, Copy copy) {
        return reserved.contains(new Reservation(use.task().getServiceId(), copy.nodeId(), copy.name()));
    }

    /** The other services that share data with the task, directly or through each other; the nearest first. */
    List<DataUse> of(DataUse use) {
        List<DataUse> found = new ArrayList<>(List.of(use));
        Set<String> services = new HashSet<>(Set.of(use.task().getServiceId()));
        for (int i = 0; i < found.size() && !use.spreads(); i++) {
            for (String name : found.get(i).names()) {
                for (DataUse other : byVolume().getOrDefault(name, List.of())) {
                    if (services.add(other.task().getServiceId())) {
                        found.add(other);
                    }
                }
            }
        }
        return found.subList(1, found.size());
    }

    boolean allFit(DataUse use, NodeFit nodes, String nodeId) {
        return of(use).stream().allMatch(other -> nodes.meetsConstraints(other.task(), nodeId));
    }

    /** As {@link #of}, and first the task's own service if its replicas share data that somebody writes. */
    private List<DataUse> withReplicas(DataUse use) {
        List<DataUse> all = new ArrayList<>(of(use));
        if (use.hasReplicas() && use.replicasShare()
                && use.names().stream().anyMatch(name -> byVolume().containsKey(name) && !use.own().contains(name))) {
            all.addFirst(use);
        }
        return all;
    }

    /** Whether a service that has to see the same files goes on running there. */
    boolean remainOn(DataUse use, String nodeId) {
        return withReplicas(use).stream().anyMatch(other -> !other.spreads() && taskNodes(other).contains(nodeId));
    }

    /** The nodes of the sharing services' tasks, and then those of their other data. */
    SequencedSet<String> nodes(DataUse use) {
        SequencedSet<String> nodes = new LinkedHashSet<>();
        SortedSet<String> further = new TreeSet<>();
        for (DataUse other : withReplicas(use)) {
            nodes.addAll(taskNodes(other));
            further.addAll(other.names());
        }
        use.names().forEach(further::remove);
        for (String name : further) {
            DataRecord record = new DataRecord(view, name);
            Stream.concat(record.copies().stream(), record.unrecorded().stream())
                    .filter(copy -> copy.state() == State.CURRENT && !record.isNeverMounted(copy))
                    .forEach(copy -> nodes.add(copy.nodeId()));
        }
        return nodes;
    }

    /** The nodes on which the service has tasks that are not about to leave. */
    private List<String> taskNodes(DataUse other) {
        String service = other.task().getServiceId();
        List<String> nodes = new ArrayList<>(Stream.ofNullable(nodeByService.get(service)).toList());
        for (Task task : view.find(Table.TASKS, By.service(service))) {
            if (TaskFacts.isAlive(task) && !DataScheduling.isEvicted(view, task)
                    && !DataNodes.isDown(view, task.getNodeId())
                    && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                    && node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN) {
                nodes.add(node.getId());
            }
        }
        return nodes;
    }

    private Map<String, List<DataUse>> byVolume() {
        if (byVolume == null) {
            Map<String, List<DataUse>> index = new HashMap<>();
            Set<String> written = new HashSet<>();
            for (Service service : view.find(Table.SERVICES, By.ALL)) {
                DataUse use = DataUse.of(view, service, 1);
                use.names().forEach(name -> index.computeIfAbsent(name, _ -> new ArrayList<>()).add(use));
                written.addAll(use.written());
            }
            index.keySet().retainAll(written);
            byVolume = index;
        }
        return byVolume;
    }
}
