package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Judges each start and stop on the machines during an {@link UpdateCase}, whose parallelism is 1. It reads nothing of the store. */
final class UpdateOracle implements WorkloadListener {

    private final SimulatedCluster cluster;
    private final UpdateCase played;

    /** The slots that have lost their last healthy task to a stop which no event explains, and have none yet. */
    private final Set<String> takenDown = new TreeSet<>();

    /** Tasks that an event may stop beyond the parallelism, once their successors are prepared. */
    private final Set<SimulatedTask> restarted = new HashSet<>();

    /** Tasks whose healthy successor has crashed while their stop may have been under way, and canaries whose slot has crashed. */
    private final Set<SimulatedTask> dispensable = new HashSet<>();

    private final Set<String> drainedMachines = new HashSet<>();
    private int removedSlots;

    UpdateOracle(SimulatedCluster cluster, UpdateCase played) {
        this.cluster = cluster;
        this.played = played;
    }

    void drained(String machine) {
        drainedMachines.add(machine);
    }

    void activated(String machine) {
        drainedMachines.remove(machine);
    }

    void slotRestarted(String slot) {
        tasks().stream().filter(task -> slot(task).equals(slot)).forEach(restarted::add);
    }

    void scaledDown() {
        removedSlots++;
    }

    /** Call it before the workload ends by itself or with its machine. */
    void crashes(SimulatedTask workload) {
        if (isHealthy(workload)) {
            othersInSlot(workload).stream()
                    .filter(other -> isOlder(other, workload) || played.shape() == UpdateCase.Shape.CANARY)
                    .forEach(dispensable::add);
        }
    }

    private static boolean isOlder(SimulatedTask one, SimulatedTask other) {
        return one.task().getId().compareTo(other.task().getId()) < 0;
    }

    @Override
    public void starts(SimulatedTask workload) {
        for (SimulatedTask other : tasks()) {
            if (other != workload && other.isUsing()) {
                require(Collections.disjoint(Disk.written(other.task()), Disk.written(workload.task())),
                        "a volume has one writer", workload + " beside " + other);
                require(!slot(other).equals(slot(workload)) || mayRunTwice(), "a stop-first slot runs one task",
                        workload + " beside " + other);
            }
        }
    }

    private boolean mayRunTwice() {
        return !played.stopsFirst() || played.shape() == UpdateCase.Shape.CANARY;
    }

    @Override
    public void becameHealthy(SimulatedTask workload) {
        takenDown.remove(slot(workload));
    }

    @Override
    public void stops(SimulatedTask workload) {
        List<SimulatedTask> others = othersInSlot(workload);
        if (others.stream().anyMatch(UpdateOracle::isHealthy) || dispensable.contains(workload)
                || !wasKnownToRun(workload) || cannotLeaveDrainedMachine(workload)) {
            return;
        }
        boolean isScaledAway = workload.isRemoved() && removedSlots > 0;
        require(isScaledAway || others.stream().anyMatch(UpdateOracle::isPrepared),
                "the last healthy task of a slot stops only for a successor that has a node and its image", workload);
        if (restarted.contains(workload) || (played.stopsFirst() && isOnDrainedMachine(workload))) {
            return;
        }
        takenDown.add(slot(workload));
        require(takenDown.size() <= (played.stopsFirst() ? 1 : 0) + removedSlots,
                "no more slots are down than the parallelism and the events explain", takenDown);
    }

    /** The order to stop has the state that the leader knew. It may have crossed the report that the task runs. */
    private static boolean wasKnownToRun(SimulatedTask workload) {
        return workload.task().getStatus().getState() == TaskState.RUNNING;
    }

    /** Such a task has no successor elsewhere, and the user has accepted that with the drain (rule 3.14.5). */
    private boolean cannotLeaveDrainedMachine(SimulatedTask workload) {
        return isOnDrainedMachine(workload)
                && (played.shape() == UpdateCase.Shape.GLOBAL || played.shape().hasVolume());
    }

    private boolean isOnDrainedMachine(SimulatedTask workload) {
        return drainedMachines.contains(workload.task().getNodeId());
    }

    /** It also counts if its machine is off, which the leader may not know yet. */
    private static boolean isPrepared(SimulatedTask task) {
        return task.status().getState() == TaskState.READY || task.status().getState() == TaskState.STARTING;
    }

    static boolean isHealthy(SimulatedTask task) {
        return task.runs() && !task.ending();
    }

    /** The tasks on all machines, in any state. */
    List<SimulatedTask> tasks() {
        return cluster.machines().stream().flatMap(machine -> machine.allTasks().stream()).toList();
    }

    private List<SimulatedTask> othersInSlot(SimulatedTask workload) {
        return tasks().stream().filter(other -> other != workload && Rules.sameSlot(other.task(), workload.task()))
                .toList();
    }

    private static String slot(SimulatedTask task) {
        return Rules.slot(task.task());
    }
}
