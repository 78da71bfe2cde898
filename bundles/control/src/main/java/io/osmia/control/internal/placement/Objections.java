package io.osmia.control.internal.placement;

import io.osmia.api.scheduling.NodeTasks;
import io.osmia.control.internal.rules.Refusal;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.HostPorts;
import io.osmia.wire.Rejections;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.NodeObjections;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a task with each node. The scheduler decides by its own filters (rule 4.3); this finds the reasons that can be told
 * from the state alone, with the numbers and values that a summary over all nodes leaves out.
 */
public final class Objections {

    private static final int NANO_DIGITS = 9;
    private static final long MEBIBYTE = 1024 * 1024;

    private final View view;
    private final PlacementRules rules;
    private final ConstraintReasons constraints;

    public Objections(View view, PlacementRules rules, ConstraintReasons constraints) {
        this.view = view;
        this.rules = rules;
        this.constraints = constraints;
    }

    /** Each node of the cluster, by id. */
    public ListObjectionsResponse list(ListObjectionsRequest request) {
        Task task = view.get(Table.TASKS, request.getTaskId());
        if (task == null) {
            throw Refusal.notFound(Table.TASKS.kind(), request.getTaskId()).exception();
        }
        ListObjectionsResponse.Builder answer = ListObjectionsResponse.newBuilder();
        view.find(Table.NODES, By.ALL).forEach(node -> answer.addNodes(
                NodeObjections.newBuilder().setNodeId(node.getId()).addAllReasons(against(node, task))));
        return answer.build();
    }

    private List<String> against(Node node, Task task) {
        List<Task> others = view.find(Table.TASKS, By.node(node.getId())).stream()
                .filter(other -> !other.getId().equals(task.getId()))
                .filter(other -> !Rejections.isOver(other))
                .toList();
        List<String> reasons = new ArrayList<>();
        availability(node, reasons);
        rules.lack(task, node).ifPresent(reasons::add);
        task.getSpec().getPlacement().getConstraintsList().forEach(constraint -> constraints
                .against(constraint, rules.facts(node), active(others), rules).ifPresent(reasons::add));
        resources(node, task, others, reasons);
        ports(task, others, reasons);
        replicas(task, others, reasons);
        return reasons;
    }

    private static NodeTasks active(List<Task> tasks) {
        List<Task> active = tasks.stream().filter(Objections::isActive).toList();
        return new NodeTasks(
                active.stream().map(task -> task.getServiceAnnotations().getName()).collect(Collectors.toSet()),
                active.stream().map(task -> task.getSpec().getContainer().getImage()).collect(Collectors.toSet()));
    }

    /** Whether it is meant to be there (rule 4.2.1). */
    private static boolean isActive(Task task) {
        return task.getDesiredState().getNumber() <= TaskState.COMPLETE_VALUE;
    }

    private static void availability(Node node, List<String> reasons) {
        if (node.getStatus().getState() != NodeStatus.State.READY) {
            reasons.add("the node is " + node.getStatus().getState());
        }
        if (node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE) {
            reasons.add("the node takes no new tasks, its availability is " + node.getSpec().getAvailability());
        }
    }

    private static void resources(Node node, Task task, List<Task> others, List<String> reasons) {
        Resources wanted = reserved(task);
        long cpus = free(node, others, Resources::getNanoCpus);
        if (wanted.getNanoCpus() > 0 && wanted.getNanoCpus() > cpus) {
            reasons.add("it reserves " + cores(wanted.getNanoCpus()) + " CPUs, and " + cores(cpus) + " of "
                    + cores(node.getDescription().getResources().getNanoCpus()) + " are free");
        }
        long memory = free(node, others, Resources::getMemoryBytes);
        if (wanted.getMemoryBytes() > 0 && wanted.getMemoryBytes() > memory) {
            reasons.add("it reserves " + mebibytes(wanted.getMemoryBytes()) + " of memory, and " + mebibytes(memory)
                    + " of " + mebibytes(node.getDescription().getResources().getMemoryBytes()) + " are free");
        }
        for (GenericResource resource : wanted.getGenericList()) {
            String kind = resource.getDiscreteResourceSpec().getKind();
            long number = resource.getDiscreteResourceSpec().getValue();
            long there = free(node, others, resources -> number(resources, kind));
            if (number > there) {
                reasons.add("it reserves " + number + " " + kind + ", and " + there + " of "
                        + number(node.getDescription().getResources(), kind) + " are free");
            }
        }
    }

    private static long number(Resources resources, String kind) {
        return resources.getGenericList().stream()
                .mapToLong(resource -> {
                    if (resource.getNamedResourceSpec().getKind().equals(kind)) {
                        return 1;
                    }
                    DiscreteGenericResource several = resource.getDiscreteResourceSpec();
                    return several.getKind().equals(kind) ? several.getValue() : 0;
                })
                .sum();
    }

    private static Resources reserved(Task task) {
        return task.getSpec().getResources().getReservations();
    }

    private static long free(Node node, List<Task> others, ToLongFunction<Resources> amount) {
        long taken = others.stream().mapToLong(other -> amount.applyAsLong(reserved(other))).sum();
        return Math.max(0, amount.applyAsLong(node.getDescription().getResources()) - taken);
    }

    private static String cores(long nanoCpus) {
        return BigDecimal.valueOf(nanoCpus, NANO_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static String mebibytes(long bytes) {
        return bytes / MEBIBYTE + " MiB";
    }

    private static void ports(Task task, List<Task> others, List<String> reasons) {
        for (Task other : others) {
            List<String> taken = ports(other).toList();
            ports(task).filter(taken::contains).forEach(port -> reasons.add("port " + port + " is taken by a task of "
                    + other.getServiceAnnotations().getName()));
        }
    }

    /** Those that are published on the node itself, as {@code 80/tcp}. */
    private static Stream<String> ports(Task task) {
        return HostPorts.of(task.getEndpoint()).stream()
                .map(port -> port.getPublishedPort() + "/" + port.getProtocol().name().toLowerCase(Locale.ROOT));
    }

    private static void replicas(Task task, List<Task> others, List<String> reasons) {
        long most = task.getSpec().getPlacement().getMaxReplicas();
        long there = others.stream()
                .filter(other -> other.getServiceId().equals(task.getServiceId()))
                .filter(Objections::isActive)
                .count();
        if (most != 0 && Long.compareUnsigned(there, most) >= 0) {
            reasons.add("the service has " + there + " of at most " + Long.toUnsignedString(most) + " replicas there");
        }
    }
}
