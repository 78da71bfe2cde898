package io.osmia.simulation;

import io.osmia.model.HostPorts;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import io.osmia.wire.swarmkit.VolumeAttachment;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Invariants of the workloads that really run on the machines, checked whenever one starts. They do not rely on the store's
 * opinion of what has stopped.
 */
final class MachineRules {

    private MachineRules() {}

    static void started(SimulatedCluster cluster, Machine machine, Task task) {
        List<Task> others = machine.workloads().stream().filter(other -> !isSame(other, task)).toList();
        String what = Rules.slot(task) + " " + Rules.id(task) + " on " + machine.id() + " beside "
                + others.stream().map(other -> Rules.slot(other) + " " + Rules.id(other)).toList();
        Rules.require(fits(task, others, machine.resources()), "the reservations on a machine fit into it", what);
        Rules.require(hasFreePorts(task, others), "a port of a machine has one workload", what);
        Service service = cluster.view().get(Table.SERVICES, task.getServiceId());
        if (service != null && !cluster.rules().limits(service).startsFirst()) {
            Rules.require(others.stream().noneMatch(other -> Rules.sameSlot(other, task)),
                    "a slot runs once on a machine", what);
        }
        if (isWanted(cluster, task)) {
            // A task of a spec without the limit may have been placed after this one.
            List<Task> limited = others.stream()
                    .filter(other -> isWanted(cluster, other) && other.getSpec().getPlacement().getMaxReplicas() > 0)
                    .toList();
            Rules.require(isBelowLimit(task, limited),
                    "a machine has no more replicas than allowed", what);
        }
        List<Task> everywhere = cluster.machines().stream().flatMap(any -> any.workloads().stream()).toList();
        volumes(task).forEach(volume -> volume(cluster, volume, everywhere));
        addresses(cluster, everywhere);
    }

    private static boolean isSame(Task one, Task other) {
        return one.getId().equals(other.getId());
    }

    private static boolean isWanted(SimulatedCluster cluster, Task task) {
        return cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored
                && Rules.wanted(stored)
                && cluster.view().get(Table.SERVICES, task.getServiceId()) != null;
    }

    /** Whether the machine's resources cover the reservations of the task and of the other tasks. */
    static boolean fits(Task task, List<Task> others, Resources machine) {
        return Stream.<ToLongFunction<Resources>>of(
                Resources::getMemoryBytes, Resources::getNanoCpus, MachineRules::devices)
                .filter(amount -> amount.applyAsLong(reserved(task)) > 0)
                .allMatch(amount -> amount.applyAsLong(reserved(task))
                        + others.stream().map(MachineRules::reserved).mapToLong(amount).sum() <= amount
                                .applyAsLong(machine));
    }

    private static Resources reserved(Task task) {
        return task.getSpec().getResources().getReservations();
    }

    /** Simulated machines have one kind of generic resource. */
    private static long devices(Resources resources) {
        return resources.getGenericList().stream()
                .mapToLong(generic -> generic.getDiscreteResourceSpec().getValue())
                .sum();
    }

    static boolean hasFreePorts(Task task, List<Task> others) {
        return others.stream().allMatch(other -> Collections.disjoint(hostPorts(task), hostPorts(other)));
    }

    private static List<Integer> hostPorts(Task task) {
        return HostPorts.of(task.getEndpoint()).stream().map(PortConfig::getPublishedPort).toList();
    }

    /** Whether the limit of replicas per node allows the task beside the other tasks. */
    static boolean isBelowLimit(Task task, List<Task> others) {
        long most = task.getSpec().getPlacement().getMaxReplicas();
        return most == 0 || others.stream().filter(other -> other.getServiceId().equals(task.getServiceId()))
                .count() < most;
    }

    static List<String> volumes(Task task) {
        return task.getVolumesList().stream().map(VolumeAttachment::getId).toList();
    }

    private static void volume(SimulatedCluster cluster, String id, List<Task> workloads) {
        List<String> machines =
                workloads.stream().filter(task -> volumes(task).contains(id)).map(Task::getNodeId).toList();
        Rules.require(cluster.storage().machines(id).containsAll(machines),
                "a volume is attached where it is used", id + " on " + machines);
        if (cluster.view().get(Table.VOLUMES, id) instanceof Volume volume
                && volume.getSpec().getAccessMode().getSharing() == Sharing.NONE) {
            Rules.require(machines.size() == 1, "a volume that is not shared has one workload", id + " on " + machines);
        }
    }

    /** An address belongs to one workload or one service, and a port of the ingress network to one service. */
    private static void addresses(SimulatedCluster cluster, List<Task> workloads) {
        Map<String, String> owners = new HashMap<>();
        for (Task task : workloads) {
            task.getNetworksList().stream()
                    .flatMap(network -> network.getAddressesList().stream())
                    .forEach(address -> claim(owners, address, "task " + Rules.id(task)));
            // A removed service gives its addresses back while its tasks still stop.
            if (isWanted(cluster, task)) {
                String service = "service " + task.getServiceId();
                task.getEndpoint().getVirtualIpsList().forEach(virtual -> claim(owners, virtual.getAddr(), service));
                task.getEndpoint().getPortsList().stream()
                        .filter(port -> port.getPublishMode() == PortConfig.PublishMode.INGRESS)
                        .forEach(port -> claim(owners, "port " + port.getPublishedPort(), service));
            }
        }
    }

    private static void claim(Map<String, String> owners, String address, String owner) {
        String first = owners.computeIfAbsent(address, any -> owner);
        Rules.require(first.equals(owner), "an address in use has one owner", address + ": " + first + ", " + owner);
    }
}
