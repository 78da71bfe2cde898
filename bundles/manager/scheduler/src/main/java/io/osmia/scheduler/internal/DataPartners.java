package io.osmia.scheduler.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services that share local data, and the placements of one round that the view does not show yet. */
final class DataPartners {

    private record Use(String serviceId, String nodeId, String name) {}

    private final View view;
    private final Set<Use> placed = new HashSet<>();
    private final Map<String, SortedSet<String>> nodesByWrittenName = new HashMap<>();
    private final Map<String, String> nodeByService = new HashMap<>();
    private final Map<String, String> nodeBySlot = new HashMap<>();

    /** The first slots of the services, by the names that one of them writes. Made at the first use. */
    private @Nullable Map<String, List<DataUse>> users;

    DataPartners(View view) {
        this.view = view;
    }

    void placed(DataUse use, String nodeId) {
        nodeByService.putIfAbsent(use.task().getServiceId(), nodeId);
        nodeBySlot.putIfAbsent(TaskFacts.name(use.task(), ""), nodeId);
        reserve(use, nodeId);
        use.written().forEach(name -> nodesByWrittenName.computeIfAbsent(name, _ -> new TreeSet<>()).add(nodeId));
    }

    /** The node that another task of the slot has got in this round, as in the two sets of a blue-green update. */
    Optional<String> nodeOfSlot(DataUse use) {
        return Optional.ofNullable(nodeBySlot.get(TaskFacts.name(use.task(), "")));
    }

    /** Keeps the other replicas from the copy. */
    void reserve(DataUse use, String nodeId) {
        use.names().forEach(name -> placed.add(new Use(use.task().getServiceId(), nodeId, name)));
    }

    boolean isReserved(String serviceId, String nodeId, String name) {
        return placed.contains(new Use(serviceId, nodeId, name));
    }

    /** The nodes that have got a writer in this round. */
    SortedSet<String> writers(String name) {
        return nodesByWrittenName.getOrDefault(name, Collections.emptySortedSet());
    }

    /** The other services that share data with the task, directly or through each other; the nearest first. */
    List<DataUse> of(DataUse use) {
        List<DataUse> found = new ArrayList<>(List.of(use));
        Set<String> services = new HashSet<>(Set.of(use.task().getServiceId()));
        Set<String> names = new HashSet<>();
        for (int i = 0; i < found.size() && !found.getFirst().spreads(); i++) {
            found.get(i).names().stream().filter(names::add)
                    .flatMap(name -> users().getOrDefault(name, List.of()).stream())
                    .filter(other -> services.add(other.task().getServiceId())).forEach(found::add);
        }
        return found.subList(1, found.size());
    }

    /** The nodes on which the service has tasks that are not about to leave. */
    Stream<String> nodes(DataUse partner) {
        String service = partner.task().getServiceId();
        return Stream
                .concat(Stream.ofNullable(nodeByService.get(service)),
                        view.find(Table.TASKS, By.service(service)).stream()
                                .filter(task -> TaskFacts.isAlive(task) && !SlotHomes.isEvicted(view, task))
                                .map(Task::getNodeId))
                .filter(id -> view.get(Table.NODES, id) instanceof Node node
                        && node.getStatus().getState() != NodeStatus.State.DOWN
                        && node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN);
    }

    private Map<String, List<DataUse>> users() {
        if (users == null) {
            Map<String, List<DataUse>> index = new HashMap<>();
            view.find(Table.SERVICES, By.ALL).stream()
                    .filter(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))
                    .map(service -> DataUse.of(view, service, 1))
                    .forEach(use -> use.names()
                            .forEach(name -> index.computeIfAbsent(name, _ -> new ArrayList<>()).add(use)));
            index.entrySet()
                    .removeIf(name -> name.getValue().stream().noneMatch(use -> use.written().contains(name.getKey())));
            users = index;
        }
        return users;
    }
}
