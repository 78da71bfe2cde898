package io.osmia.simulation;

import io.osmia.availability.StopGate;
import io.osmia.model.Displacement;
import io.osmia.model.HostPorts;
import io.osmia.model.NodeCondition;
import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.settings.Priority;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Invariants of preemptions (rule 4.7). {@link MachineRules} check that no task starts before its room is free. */
final class PriorityRules {

    private final List<String> preemptions = new ArrayList<>();

    List<String> takePreemptions() {
        List<String> taken = List.copyOf(preemptions);
        preemptions.clear();
        return taken;
    }

    /** A commit has the victims of each task just before its assignment. */
    void look(SimulatedCluster cluster, Commit commit) {
        List<Task> victims = new ArrayList<>();
        Map<String, Task> earlier = new HashMap<>();
        for (Change<?> change : commit.changes()) {
            if (!(change.object() instanceof Task task && change.former() instanceof Task former)) {
                continue;
            }
            if (Displacement.isVictim(task) && !Displacement.isVictim(former)) {
                if (!isReleasedByItsGang(cluster, commit.after(), task)) {
                    victims.add(task);
                }
            } else if (!victims.isEmpty()) {
                List<Task> staying = commit.before().find(Table.TASKS, By.ALL).stream()
                        .map(other -> earlier.getOrDefault(other.getId(), other)).filter(other -> stays(other, task))
                        .toList();
                check(cluster, commit.after(), task, victims,
                        staying.stream().filter(other -> !isPreparedTwin(commit, other, task, staying)).toList());
                requireNoOtherNode(cluster, commit.after(), former,
                        Stream.concat(staying.stream(), victims.stream()).toList());
                victims.clear();
            }
            earlier.put(task.getId(), task);
        }
        Rules.require(victims.isEmpty(), "a victim gives way to a task", victims);
    }

    /** Whether the victim gives way to a member of a gang that still waits; then rule 4.4.17 has to hold instead. */
    private boolean isReleasedByItsGang(SimulatedCluster cluster, View view, Task victim) {
        List<Task> waiting = view.find(Table.TASKS, By.ALL).stream()
                .filter(task -> TaskFacts.isWanted(task) && task.getNodeId().isEmpty() && isGang(view, task)).toList();
        Task member = waiting.stream()
                .filter(task -> Displacement.displacer(victim).orElseThrow().equals(Displacement.name(task)))
                .findFirst().orElse(null);
        if (member == null) {
            return false;
        }
        String what = Rules.slot(victim) + " on " + victim.getNodeId() + " gives way to " + Rules.slot(member);
        cluster.history().add("  %s", what);
        preemptions.add(what);
        Rules.require(waiting.stream().anyMatch(task -> task.getServiceId().equals(victim.getServiceId())),
                "only an incomplete gang gives way to another", what);
        Rules.require(priority(view, victim) <= priority(view, member), "no gang gives way to a lower priority", what);
        return true;
    }

    private static boolean isGang(View view, Task task) {
        return view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && "gang".equals(service.getSpec().getAnnotations().getLabelsMap().get(ServiceSettings.STRATEGY.key()));
    }

    /** A successor that cannot give way needs no room beside an equal predecessor. */
    private static boolean isPreparedTwin(Commit commit, Task other, Task placed, List<Task> staying) {
        return commit.before().get(Table.TASKS, other.getId()) instanceof Task before && !before.getNodeId().isEmpty()
                && priority(commit.after(), other) >= priority(commit.after(), placed)
                && on(other.getNodeId(), staying).stream()
                        .anyMatch(old -> old.getId().equals(Succession.awaitedId(other))
                                && old.getSpec().getResources().equals(other.getSpec().getResources())
                                && HostPorts.of(old.getEndpoint()).equals(HostPorts.of(other.getEndpoint())));
    }

    private static boolean stays(Task other, Task placed) {
        return Rejections.isOnNode(other) && TaskFacts.isAlive(other) && !Displacement.isVictim(other)
                && !other.getId().equals(Succession.awaitedId(placed));
    }

    private void check(SimulatedCluster cluster, View view, Task task, List<Task> victims, List<Task> staying) {
        Node node = Objects.requireNonNull(view.get(Table.NODES, task.getNodeId()));
        for (Task victim : victims) {
            String what = Rules.slot(victim) + " on " + victim.getNodeId() + " gives way to " + Rules.slot(task);
            cluster.history().add("  %s", what);
            preemptions.add(what);
            Rules.require(priority(view, victim) < priority(view, task), "a task only gives way to a higher priority",
                    what);
            Rules.require(Rejections.isOnNode(task) && suits(cluster, node, task, staying),
                    "the task fits after its victims", what);
            Rules.require(!suits(cluster, node, task, Stream.concat(staying.stream(), Stream.of(victim)).toList()),
                    "each victim is needed", what);
            DataUse data = DataUse.of(view, victim);
            Rules.require(!data.isPinned(view) || data.stays(), "only a label lets a victim wait for its data", what);
        }
    }

    private static void requireNoOtherNode(SimulatedCluster cluster, View view, Task waiting, List<Task> staying) {
        if (!DataScheduling.binds(view, waiting)) {
            Rules.require(!suitsAny(cluster, view, waiting, staying), "no task gives way while a node has room",
                    Rules.slot(waiting));
        }
    }

    /** Holds at rest: no task waits for the room of lower ones that nothing protects, and nodes know the present priorities. */
    static void requireSettled(SimulatedCluster cluster) {
        View view = cluster.view();
        List<Task> alive = view.find(Table.TASKS, By.ALL).stream().filter(TaskFacts::isAlive).toList();
        for (Task task : alive) {
            Rules.require(!Displacement.isVictim(task), "a victim is stopped", Rules.slot(task));
            if (Rejections.isOnNode(task)) {
                Rules.require(Priority.of(task.getServiceAnnotations()) == priority(view, task),
                        "a task has the priority of its service", Rules.slot(task));
            } else if (!DataScheduling.binds(view, task)) {
                List<Task> firm = alive.stream().filter(other -> stays(other, task))
                        .filter(other -> priority(view, other) >= priority(view, task) || isProtected(view, other))
                        .toList();
                Rules.require(!suitsAny(cluster, view, task, firm), "no task waits for a lower priority",
                        Rules.slot(task));
            }
        }
    }

    private static boolean isProtected(View view, Task task) {
        DataUse data = DataUse.of(view, task);
        List<Task> together = on(task.getNodeId(), view.find(Table.TASKS, By.service(task.getServiceId())));
        return (data.isPinned(view) && !data.stays())
                || StopGate.veto(view, StopCause.PREEMPTION, together).isPresent();
    }

    private static boolean suitsAny(SimulatedCluster cluster, View view, Task task, List<Task> others) {
        return view.find(Table.NODES, By.ALL).stream()
                .filter(node -> task.getNodeId().isEmpty() || task.getNodeId().equals(node.getId()))
                .anyMatch(node -> suits(cluster, node, task, others));
    }

    private static boolean suits(SimulatedCluster cluster, Node node, Task task, List<Task> others) {
        return Rules.isWell(node) && !NodeCondition.hasUnusableDisk(node)
                && Outcome.suits(cluster, node, task, on(node.getId(), others));
    }

    private static List<Task> on(String nodeId, List<Task> tasks) {
        return tasks.stream().filter(task -> task.getNodeId().equals(nodeId)).toList();
    }

    private static int priority(View view, Task task) {
        return Priority.of(Objects.requireNonNull(view.get(Table.SERVICES, task.getServiceId())));
    }
}
