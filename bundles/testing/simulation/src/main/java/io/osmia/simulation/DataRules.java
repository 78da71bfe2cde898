package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.localdata.internal.DataProblems;
import io.osmia.model.DataClaims;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Rule 4.9, checked against the files on the machines whenever a workload starts. It reads no record of their places. */
final class DataRules {

    /** @param slot without the number of a service that was created again */
    private record Writer(String slot, String volume) {

        Writer(Task task, String volume) {
            this(Rules.slot(task).replaceFirst("-[0-9]+", ""), volume);
        }
    }

    /** The files that each writer saw at its last start on whole data. */
    private final Map<Writer, Set<String>> expected = new HashMap<>();

    /** The tasks that have started after their files were deleted. The next report of their node has to raise a problem. */
    private final List<Task> bereft = new ArrayList<>();

    /** The volumes of which a user has asked for another copy by a release. */
    private final Set<String> parted = new HashSet<>();

    /** The ids of the tasks of a canary or blue-green update, or of a service that allows several writers. */
    private final Set<String> declared = new HashSet<>();

    /** The ids of the tasks on lost nodes that a user has given up by a release or a restore. */
    private final Set<String> givenUp = new HashSet<>();

    /** The slots that have left their data before their service got the policy stay. They need a problem all the same. */
    private final Set<String> strayed = new HashSet<>();

    boolean isGivenUp(Task task) {
        return givenUp.contains(task.getId());
    }

    void started(SimulatedCluster cluster, Agent machine, Task task) {
        for (String volume : Disk.names(task)) {
            Set<String> files = machine.disk.volume(volume);
            boolean bound = isWanted(cluster, task) && DataUse.of(cluster.view(), task).binds();
            if (Disk.written(task).contains(volume)) {
                oneWriter(machine, task, volume);
                files.add(Rules.id(task));
                if (bound) {
                    wholeData(cluster, task, new Writer(task, volume), files);
                }
            }
            if (bound) {
                oneCopy(cluster, task, volume);
            }
            machine.reportVolumes();
        }
    }

    /** A node that is cut off may start a task that the cluster has replaced. */
    private static boolean isWanted(SimulatedCluster cluster, Task task) {
        return cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored && TaskFacts.isAlive(stored)
                && cluster.view().get(Table.SERVICES, task.getServiceId()) != null
                && !SlotHomes.isEvicted(cluster.view(), stored);
    }

    private void oneWriter(Agent machine, Task task, String volume) {
        for (Task other : machine.workloads()) {
            if (!other.getId().equals(task.getId()) && Disk.written(other).contains(volume)
                    && new Writer(other, volume).equals(new Writer(task, volume))) {
                require(declared.contains(task.getId()) || declared.contains(other.getId()),
                        "a volume has no second writer that nobody has asked for",
                        what(task) + " beside " + Rules.id(other));
            }
        }
    }

    private void wholeData(SimulatedCluster cluster, Task task, Writer writer, Set<String> files) {
        Set<String> lacking = new TreeSet<>(expected.getOrDefault(writer, Set.of()));
        lacking.removeAll(files);
        require(lacking.isEmpty() || !DataClaims.of(task).getStay() || strayed.contains(Rules.slot(task)),
                "a task that stays starts on all its data", what(task) + " lacks " + lacking);
        if (hasProblem(cluster, task)) {
            return; // the user is told that these files are not its data
        }
        if (!lacking.isEmpty()) {
            bereft.add(task);
        }
        expected.put(writer, Set.copyOf(files));
    }

    void reported(SimulatedCluster cluster, String node) {
        bereft.stream().filter(task -> task.getNodeId().equals(node) && isWanted(cluster, task))
                .forEach(task -> require(hasProblem(cluster, task), "a start without the data is a problem",
                        what(task)));
        bereft.removeIf(task -> task.getNodeId().equals(node));
    }

    private void oneCopy(SimulatedCluster cluster, Task task, String volume) {
        DataUse use = DataUse.of(cluster.view(), task);
        cluster.agents().stream().flatMap(agent -> agent.workloads().stream())
                .filter(other -> !other.getServiceId().equals(task.getServiceId())
                        && !other.getNodeId().equals(task.getNodeId())
                        && isWanted(cluster, other) && Disk.names(other).contains(volume) && !use.spreads()
                        && !DataUse.of(cluster.view(), other).spreads())
                .forEach(other -> require(
                        (parted.contains(volume) || !use.stays()) && new DataProblems(cluster.view()).all().stream()
                                .anyMatch(problem -> problem.code().equals("volume-split")),
                        "the users of a volume see one copy", what(task) + " and " + what(other)));
    }

    private static boolean hasProblem(SimulatedCluster cluster, Task task) {
        return new DataProblems(cluster.view()).all().stream()
                .anyMatch(problem -> problem.code().equals("task-without-data")
                        && problem.toString().contains(Rules.slot(task) + " "));
    }

    /** The user has given up the files that these slots had. A restore puts those of its backup in their place. */
    void replaced(Stream<SlotVolumes> slots, String volume, Set<String> files) {
        slots.map(slot -> Task.newBuilder().setServiceId(slot.getServiceId()).setSlot(slot.getSlot()).build())
                .forEach(task -> expected.put(new Writer(task, volume), Set.copyOf(files)));
        bereft.removeIf(task -> Disk.names(task).contains(volume));
    }

    void released(String volume) {
        parted.add(volume);
    }

    /** Whether the disk has all files that the writers of the volume have seen. */
    boolean isWhole(Disk disk, String volume) {
        return !parted.contains(volume)
                && expected.entrySet().stream().filter(seen -> seen.getKey().volume().equals(volume))
                        .allMatch(seen -> disk.files.getOrDefault(volume, Set.of()).containsAll(seen.getValue()));
    }

    /** Notes what the users have asked for, and checks each placement. */
    void look(SimulatedCluster cluster, Commit commit) {
        View view = commit.after();
        if (!cluster.hasLocalVolumes()) {
            return;
        }
        SlotHomes.evicting(view).forEach(slot -> givenUp.addAll(slot.getLostTaskIdsList()));
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && NamedVolumes.anyMounted(task.getSpec()) && !Rules.ended(task)
                    && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service) {
                if (StagingLabels.isStaged(service.getSpec()) || !DataUse.of(view, task).isExclusive()
                        || StagingRules.role(view, task) != TaskRole.LIVE) {
                    declared.add(task.getId());
                }
                if (change.former() instanceof Task former && former.getNodeId().isEmpty()
                        && !task.getNodeId().isEmpty()) {
                    placed(cluster, view, task);
                }
            }
        }
    }

    private void placed(SimulatedCluster cluster, View view, Task task) {
        require(SlotHomes.operations(view, task.getNodeId(), Disk.names(task))
                .noneMatch(slot -> slot.getOperation().getStep() == Step.STOPPED),
                "no task starts during the last pass of a copy", what(task));
        String left = DataClaims.of(task).getMissedNodeId();
        if (!left.isEmpty() && !DataUse.of(view, task).stays()) {
            strayed.add(Rules.slot(task));
        }
        require(!(view.get(Table.NODES, left) instanceof Node node) || !Rules.isWell(node)
                || !Outcome.suits(cluster, node, task),
                "no slot leaves a node that could take it and has its volume", what(task));
    }

    private static String what(Task task) {
        return Rules.slot(task) + " " + Rules.id(task) + " on " + task.getNodeId();
    }
}
