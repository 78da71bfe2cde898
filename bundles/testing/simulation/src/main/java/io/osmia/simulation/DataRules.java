package io.osmia.simulation;

import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import static io.osmia.simulation.Rules.require;

/** The invariants of rule 4.9 about writers and placements. {@link WriteOracle} checks the files. */
final class DataRules {

    final WriteOracle oracle = new WriteOracle();

    /** The ids of the tasks of a canary or blue-green update, or of a service that allows several writers. */
    private final Set<String> declared = new HashSet<>();

    /** The ids of the tasks on lost nodes that a user has given up by a release or a restore. */
    private final Set<String> givenUp = new HashSet<>();

    boolean isGivenUp(Task task) {
        return givenUp.contains(task.getId());
    }

    void started(SimulatedCluster cluster, Machine machine, Task task) {
        for (String volume : Disk.written(task)) {
            oneWriter(machine, task, volume);
            if (machine.diskOf(task).files(volume).isEmpty() && new DataRecord(cluster.view(), volume).copies().stream()
                    .anyMatch(
                            copy -> copy.nodeId().equals(machine.id()) && copy.content() == LocalData.Content.EMPTY)) {
                machine.reportFirstFile();
            }
            machine.diskOf(task).write(volume, Disk.file(task, volume), cluster.now());
        }
        for (String volume : Disk.names(task)) {
            oneCopy(cluster, task, volume);
            machine.diskOf(task).reported.remove(volume);
            machine.reportVolumes();
        }
        Disk.imageVolume(task).ifPresent(volume -> {
            require(machine.workloads().stream().noneMatch(other -> !other.getId().equals(task.getId())
                    && Disk.imageVolume(other).equals(Optional.of(volume))), "a volume of the image has one writer",
                    what(task));
            machine.diskOf(task).write(volume, Disk.file(task, volume), cluster.now());
            machine.reportVolumes();
        });
        oracle.started(cluster, machine, task);
    }

    private void oneWriter(Machine machine, Task task, String volume) {
        for (Task other : machine.workloads()) {
            if (!other.getId().equals(task.getId()) && Disk.written(other).contains(volume)
                    && TaskFacts.name(other, "").equals(TaskFacts.name(task, ""))) {
                require(declared.contains(task.getId()) || declared.contains(other.getId()),
                        "a volume has no second writer that nobody has asked for",
                        what(task) + " beside " + Rules.id(other));
            }
        }
    }

    private void oneCopy(SimulatedCluster cluster, Task task, String volume) {
        for (Task other : cluster.machines().stream().flatMap(machine -> machine.workloads().stream()).toList()) {
            if (!other.getServiceId().equals(task.getServiceId()) && !other.getNodeId().equals(task.getNodeId())
                    && (Disk.written(task).contains(volume) || Disk.written(other).contains(volume))
                    && Disk.names(other).contains(volume) && sharesData(cluster, task) && sharesData(cluster, other)) {
                require(oracle.mayBeApart(cluster, task, other, volume)
                        && (hidesFiles(cluster, task) || hidesFiles(cluster, other) || oracle.problems(cluster).stream()
                                .anyMatch(problem -> problem.code().equals("volume-split"))),
                        "the users of a volume see one copy", what(task) + " and " + what(other));
            }
        }
    }

    private static boolean hidesFiles(SimulatedCluster cluster, Task task) {
        return cluster.machine(task.getNodeId()).disk.isReportedEmpty();
    }

    private static boolean sharesData(SimulatedCluster cluster, Task task) {
        DataUse use = DataUse.of(cluster.view(), task);
        return WriteOracle.isWanted(cluster, task) && use.binds() && !use.spreads()
                && !DataScheduling.isEvicted(cluster.view(), task);
    }

    /** Notes what the users have asked for, and checks each placement. */
    void look(SimulatedCluster cluster, Commit commit) {
        View view = commit.after();
        if (!cluster.hasLocalVolumes()) {
            return;
        }
        DataSlots.evicting(view).forEach(slot -> givenUp.addAll(slot.getLostTaskIdsList()));
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Cluster) {
                view.find(Table.SERVICES, By.ALL).forEach(service -> oracle.submitted(cluster, service.getSpec()));
            }
            if (change.object() instanceof Service service) {
                oracle.submitted(cluster, service.getSpec());
                if (change.kind() == Change.Kind.REMOVE) {
                    oracle.mountsChanged(service, Service.getDefaultInstance());
                } else if (change.former() instanceof Service former) {
                    oracle.mountsChanged(former, service);
                }
            }
            if (change.object() instanceof Task task && NamedVolumes.anyMounted(task.getSpec()) && !Rules.ended(task)
                    && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service) {
                if (StagingLabels.isStaged(service.getSpec()) || !DataUse.of(view, task).isExclusive()
                        || StagingRules.role(view, task) != TaskRole.LIVE) {
                    declared.add(task.getId());
                }
                if (change.former() instanceof Task former && former.getNodeId().isEmpty()
                        && !task.getNodeId().isEmpty()) {
                    oracle.placed(cluster, task, service.getSpec());
                    placed(cluster, commit, task);
                }
            }
        }
    }

    private static void placed(SimulatedCluster cluster, Commit commit, Task task) {
        View view = commit.after();
        // A disposable task runs anywhere, and the operation fails beside it.
        require(DataUse.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE
                || DataSlots.operations(view, List.of(task.getNodeId()), Disk.names(task)).stream()
                        .noneMatch(slot -> slot.getOperation().getStep() == Step.STOPPED),
                "no task starts during the last pass of a copy", what(task));
        require(!DataScheduling.isStopped(view, task) || !DataScheduling.binds(view, task),
                "a stopped slot gets no node", what(task));
        // The slot's last task may have written a copy that its node has not reported yet.
        List<String> homes = DataUse.of(view, task).homes(commit.before()).stream().map(Copy::stored)
                .filter(copy -> copy.getWritten()
                        || (copy.getNodeId().equals(task.getNodeId()) && copy.getAssignments() > 0))
                .map(LocalData::getNodeId).toList();
        String left = homes.isEmpty() || homes.contains(task.getNodeId()) ? "" : homes.getFirst();
        require(!(view.get(Table.NODES, left) instanceof Node node) || !Rules.isWell(node)
                || !Outcome.suits(cluster, node, task),
                "no slot leaves a node that could take it and has its volume", what(task));
    }

    /** Requires that no problem or operation is left, after the user has followed all advice. */
    void requireResolved(SimulatedCluster cluster) {
        require(oracle.problems(cluster).isEmpty(), "the advised commands end each problem",
                oracle.problems(cluster).toString());
        require(DataSlots.busy(cluster.view()).isEmpty(), "each move ends", "");
    }

    static String what(Task task) {
        return Rules.slot(task) + " " + Rules.id(task) + " on " + task.getNodeId();
    }
}
