package io.osmia.simulation;

import io.osmia.api.notification.Problem;
import io.osmia.localvolumes.internal.DataProblems;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A task never starts without a confirmed write of its data, unless a command has accepted that, or no report had
 * the files and a problem says so when one has.
 * The oracle knows the machines' files, the users' commands and specs, and the list of problems. It reads no record of
 * local data. Comments that begin with "Exemption" mark all that it lets pass.
 */
final class WriteOracle {

    /** @param slot by the name of its service, which a new service can have again; {@link #ALL} for all that share the volume */
    private record Writer(String slot, String volume) {}

    private record Deletion(Disk disk, long slot, String volume) {}

    private static final String ALL = "*.1";

    private final Map<Writer, Set<String>> confirmed = new HashMap<>();

    /** The services that have asked for several nodes by their replicas, so that each slot has data of its own. */
    private final Set<String> replicated = new HashSet<>();

    /** The volumes whose users have been given different copies by a release or a constraint. Each still needs its own writes. */
    private final Set<String> parted = new HashSet<>();

    /** By the ids of placed tasks, the policy at that time. */
    private final Map<String, VolumePolicy> policies = new HashMap<>();

    /** By their ids, the writes that tasks have lacked at their start. */
    private final Map<String, Set<String>> lacked = new HashMap<>();
    private final Set<String> placedWithoutStay = new HashSet<>();
    private final Set<String> reportedStarts = new HashSet<>();
    private final List<Deletion> unnoticed = new ArrayList<>();
    private List<Problem> problems = List.of();
    private long problemsVersion;

    static VolumePolicy policy(SimulatedCluster cluster, ServiceSpec spec) {
        return VolumePolicy.of(spec, () -> cluster.view().find(Table.CLUSTERS, By.ALL));
    }

    /** Exemption: a task without stay may leave files that their node has not reported. */
    private static boolean wasHidden(SimulatedCluster cluster, String file) {
        return cluster.machines().stream().anyMatch(machine -> machine.disk.hasHidden(file));
    }

    void placed(SimulatedCluster cluster, Task task, ServiceSpec spec) {
        policies.put(task.getId(), spec.hasGlobal() ? VolumePolicy.DISPOSABLE : policy(cluster, spec));
        if (policy(cluster, spec) == VolumePolicy.DISPOSABLE) {
            placedWithoutStay.add(task.getId());
        }
    }

    void submitted(SimulatedCluster cluster, ServiceSpec spec) {
        if (policy(cluster, spec) == VolumePolicy.DISPOSABLE) {
            disposed(cluster, spec);
        }
        if (spec.getReplicated().getReplicas() > 1 && VolumeWriters.asksForSeveralNodes(spec)) {
            replicated.add(spec.getAnnotations().getName());
        }
        if (spec.getTask().getPlacement().getConstraintsCount() > 0) {
            parted.addAll(VolumeWriters.written(spec.getTask().getContainer(), true));
        }
    }

    /**
     * The label accepts the loss of the service's data, and lets it leave the other users of a volume. Exemption: when it is taken
     * back, writes count from the next task on.
     */
    private void disposed(SimulatedCluster cluster, ServiceSpec spec) {
        spec.getTask().getContainer().getMountsList().forEach(mount -> part(mount.getSource()));
        Predicate<Writer> own = writer -> service(writer).equals(spec.getAnnotations().getName());
        // The source of a mount can be a template.
        confirmed.keySet().stream().filter(own)
                .filter(writer -> wouldWrite(Service.newBuilder().setSpec(spec).build(), slot(writer), writer.volume))
                .forEach(writer -> part(writer.volume));
        accept(cluster, own, Set.of());
    }

    void started(SimulatedCluster cluster, Machine machine, Task task) {
        VolumePolicy policy = policies.getOrDefault(task.getId(), VolumePolicy.DISPOSABLE);
        // Exemption: a node may start a task that the cluster has replaced already. It has no clients, so it confirms nothing.
        if (policy == VolumePolicy.DISPOSABLE || !isWanted(cluster, task)) {
            return;
        }
        for (String volume : Disk.written(task)) {
            Writer writer = writer(task, volume);
            if (shares(writer) && !parted.contains(volume)) {
                writes(new Writer(ALL, volume)).add(Disk.file(task, volume));
                writes(writer).addAll(writes(new Writer(ALL, volume)));
            }
            writes(writer).add(Disk.file(task, volume));
            Set<String> lacking = new TreeSet<>(writes(writer));
            lacking.removeAll(machine.diskOf(task).volume(volume));
            Rules.require(lacking.isEmpty()
                    || (policy != VolumePolicy.STAY && lacking.stream().allMatch(file -> wasHidden(cluster, file))),
                    "a task starts on all its data",
                    DataRules.what(task) + " lacks " + lacking);
            lacked.computeIfAbsent(task.getId(), _ -> new TreeSet<>()).addAll(lacking);
        }
    }

    /** Exemption: the problem may take until the node's next report of the task's engine. */
    void reported(SimulatedCluster cluster, Machine machine) {
        machine.workloads().stream().filter(task -> machine.diskOf(task).equals(machine.disk))
                .forEach(task -> reportedStarts.add(task.getId()));
        unnoticed.removeIf(deletion -> deletion.disk.equals(machine.disk) && !NamedVolumes.isFolder(deletion.volume));
        requireProblems(cluster, machine);
    }

    void requireProblems(SimulatedCluster cluster) {
        cluster.machines().forEach(machine -> requireProblems(cluster, machine));
    }

    private void requireProblems(SimulatedCluster cluster, Machine machine) {
        for (Task task : machine.workloads()) {
            if (lacked.getOrDefault(task.getId(), Set.of()).isEmpty()) {
                continue;
            }
            Set<String> open = new TreeSet<>();
            Disk.written(task).forEach(volume -> open.addAll(writes(writer(task, volume))));
            open.retainAll(lacked.getOrDefault(task.getId(), Set.of()));
            open.removeIf(file -> cluster.machines().stream()
                    .anyMatch(one -> one.disk.hasHidden(file) && !one.disk.hasReportedFiles()));
            if (!open.isEmpty() && reportedStarts.contains(task.getId()) && isWanted(cluster, task)) {
                Rules.require(
                        problems(cluster).stream()
                                .anyMatch(problem -> problem.code().equals("task-without-data")
                                        && problem.cause().startsWith(TaskFacts.name(task, "") + " ")),
                        "a start without the data is a problem until a command accepts it",
                        DataRules.what(task) + " lacks " + open + "; reported: "
                                + problems(cluster).stream().map(Problem::cause).toList());
            }
        }
    }

    /** Computed once for each version of the store. */
    List<Problem> problems(SimulatedCluster cluster) {
        if (problemsVersion != cluster.view().version()) {
            problemsVersion = cluster.view().version();
            problems = new DataProblems(cluster.view()).all();
        }
        return problems;
    }

    /**
     * A command has chosen the machine's present files for the slot, and for those that share the volume. Exemption: it also accepts
     * the loss of the files in the machine's other engine.
     */
    void chose(SimulatedCluster cluster, String slot, String volume, Disk disk) {
        Writer chooser = new Writer(slot, volume);
        accept(cluster, volume, writer -> writer.equals(chooser) || (shares(writer) && shares(chooser)),
                disk.files(volume));
        overwritten(disk, volume);
    }

    /** A release has let the slot start anywhere. It also speaks for the services that are removed, or no longer write the volume. */
    void released(SimulatedCluster cluster, String slot, String volume) {
        accept(cluster, volume, writer -> writer.slot.equals(slot)
                || cluster.view().find(Table.SERVICES, By.name(service(writer))).stream()
                        .noneMatch(service -> wouldWrite(service, slot(writer), volume)),
                Set.of());
    }

    /** Whether a problem suffices if the task starts on another copy than the other one has. */
    boolean mayBeApart(SimulatedCluster cluster, Task task, Task other, String volume) {
        return parted.contains(volume)
                || writes(new Writer(ALL, volume)).stream().anyMatch(file -> wasHidden(cluster, file))
                || !stays(cluster, task) || wasPlacedBeforeStay(cluster, task)
                || wasPlacedBeforeStay(cluster, other);
    }

    /** Exemption: the policy moves no task that has its node already. */
    private boolean wasPlacedBeforeStay(SimulatedCluster cluster, Task task) {
        return stays(cluster, task) && placedWithoutStay.contains(task.getId());
    }

    private static boolean stays(SimulatedCluster cluster, Task task) {
        return cluster.view().get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && policy(cluster, service.getSpec()) != VolumePolicy.DISPOSABLE;
    }

    void part(String volume) {
        parted.add(volume);
    }

    private void accept(SimulatedCluster cluster, String volume, Predicate<Writer> whose, Set<String> kept) {
        accept(cluster, writer -> writer.volume.equals(volume) && whose.test(writer), kept);
    }

    private void accept(SimulatedCluster cluster, Predicate<Writer> whose, Set<String> kept) {
        confirmed.forEach((writer, writes) -> {
            if (whose.test(writer)) {
                writes.retainAll(kept);
            }
        });
        // Exemption: a task that had its node before the command may start before the node hears of it.
        for (Task task : cluster.view().find(Table.TASKS, By.ALL)) {
            if (Disk.written(task).stream().anyMatch(volume -> whose.test(writer(task, volume)))) {
                policies.remove(task.getId());
                lacked.remove(task.getId());
            }
        }
    }

    /** A command has named the machine, and so accepts that its former files are gone. */
    void overwritten(Disk disk, String volume) {
        Set<String> gone = disk.deleted(volume);
        confirmed.values().forEach(writes -> writes.removeAll(gone));
    }

    /**
     * Exemption: the deletion of a copy that is not established counts as a new beginning.
     *
     * @param established whether a task that is not disposable ran on it, none was about to start, and the node had reported it since the last command
     */
    void deleted(Machine machine, long slot, String volume, boolean established) {
        if (established) {
            unnoticed.add(new Deletion(machine.disk, slot, volume));
        } else {
            overwritten(machine.disk, volume);
        }
    }

    /** Exemption: so does a deletion together with the removal of a writer or of its mount, for a bind mount or before the node's next report. */
    void mountsChanged(Service before, Service after) {
        for (Deletion deletion : List.copyOf(unnoticed)) {
            if (wouldWrite(before, deletion.slot, deletion.volume)
                    && !wouldWrite(after, deletion.slot, deletion.volume)) {
                overwritten(deletion.disk, deletion.volume);
                unnoticed.remove(deletion);
            }
        }
    }

    static boolean isWanted(SimulatedCluster cluster, Task task) {
        return cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored && TaskFacts.isAlive(stored)
                && cluster.view().get(Table.SERVICES, task.getServiceId()) != null;
    }

    private boolean shares(Writer writer) {
        return !replicated.contains(service(writer));
    }

    private static String service(Writer writer) {
        return writer.slot.substring(0, writer.slot.indexOf('.'));
    }

    private static long slot(Writer writer) {
        return Long.parseLong(writer.slot.substring(writer.slot.indexOf('.') + 1));
    }

    /** Whether the next task of the slot would write the volume. */
    static boolean wouldWrite(Service service, long slot, String volume) {
        return Disk.written(Task.newBuilder().setSlot(slot).setSpec(service.getSpec().getTask())
                .setServiceAnnotations(service.getSpec().getAnnotations()).build()).contains(volume);
    }

    private static Writer writer(Task task, String volume) {
        return new Writer(task.getServiceAnnotations().getName() + "." + task.getSlot(), volume);
    }

    private Set<String> writes(Writer writer) {
        return confirmed.computeIfAbsent(writer, _ -> new HashSet<>());
    }
}
