package io.osmia.availability;

import io.osmia.model.Rejections;
import io.osmia.model.TaskRole;
import io.osmia.settings.ExclusiveRoles;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which tasks get the connections of a role (rules 5.15, 5.17). A task claims a role from a passed probe until a failed one; a
 * late answer does not end the claim.
 */
public final class RoleHolders {

    /** Followed by an exclusive role, it is a label of the task that has last held that role. */
    private static final String HOLDS = "osmia.holds.";

    private RoleHolders() {}

    /** The roles whose names and ports lead to the task. */
    public static List<String> rolesOf(View view, Task task) {
        return claims(task).stream().filter(role -> holds(view, task, role)).toList();
    }

    /** Whether a change of another task can change {@link #rolesOf} this one. */
    public static boolean dependsOnOthers(View view, Task task) {
        return claims(task).stream().anyMatch(role -> isLate(task, role) || exclusive(view, task).contains(role));
    }

    private static boolean holds(View view, Task task, String role) {
        if (exclusive(view, task).contains(role)) {
            return holder(view, task.getServiceId(), role).filter(one -> isSame(one, task)).isPresent();
        }
        if (!isLate(task, role)) {
            return !isLost(view, task);
        }
        // Of several late tasks the last one keeps the role, since the others have lost it to that one.
        return claimants(view, task.getServiceId(), role).stream()
                .min(presentFirst(view).thenComparing(one -> isLate(one, role))
                        .thenComparing(byLastReport().reversed()))
                .filter(one -> isSame(one, task)).isPresent();
    }

    /** The task that has an exclusive role. */
    public static Optional<Task> holder(View view, String serviceId, String role) {
        return claimants(view, serviceId, role).stream()
                .min(presentFirst(view).thenComparing(task -> !hasLabel(task, role))
                        .thenComparing(task -> isLate(task, role))
                        .thenComparing(task -> !isPromoted(task, role)).thenComparing(byLastReport()));
    }

    /** The set of a staged update that gets no traffic may have a primary of its own, so it is left out. */
    public static List<Task> claimants(View view, String serviceId, String role) {
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, serviceId);
        return view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(task -> claims(task).contains(role) && !isLost(view, task)
                        && TaskRole.of(staged, task).getsTraffic())
                .toList();
    }

    /** Stores the holders of the exclusive roles of the task's service. Call it before the task's claims or its node's state change. */
    public static void remember(Tx tx, Task task) {
        for (String role : exclusive(tx, task)) {
            holder(tx, task.getServiceId(), role).ifPresent(holder -> give(tx, holder, role));
        }
    }

    /**
     * Gives a task the exclusive roles to which its new status promotes it. The first report of a session may tell of an old promotion,
     * so it does not displace a holder that is known to be ready. Without a readiness probe, a start looks like a promotion, so that
     * only displaces a holder whose probe is late.
     */
    public static void promote(Tx tx, Task before, Task after) {
        for (String role : exclusive(tx, after)) {
            if (!isPromoted(after, role) || isPromoted(before, role)) {
                continue;
            }
            Optional<Task> readyHolder = holder(tx, after.getServiceId(), role)
                    .filter(holder -> TaskConditions.of(tx, holder) == TaskCondition.READY);
            boolean mayBeStart = ProbeLabels.readiness(after.getSpec()).isEmpty();
            boolean mustWait = readyHolder
                    .filter(holder -> Unconfirmed.is(before.getStatus()) || (mayBeStart && !isLate(holder, role)))
                    .isPresent();
            if (!mustWait && claimants(tx, after.getServiceId(), role).stream().anyMatch(one -> isSame(one, after))) {
                give(tx, after, role);
            }
        }
    }

    private static void give(Tx tx, Task holder, String role) {
        for (Task task : tx.find(Table.TASKS, By.service(holder.getServiceId()))) {
            Annotations.Builder annotations = task.getAnnotations().toBuilder();
            if (isSame(task, holder) && !hasLabel(task, role)) {
                tx.update(Table.TASKS,
                        task.toBuilder().setAnnotations(annotations.putLabels(HOLDS + role, "true")).build());
            } else if (!isSame(task, holder) && hasLabel(task, role)) {
                tx.update(Table.TASKS, task.toBuilder().setAnnotations(annotations.removeLabels(HOLDS + role)).build());
            }
        }
    }

    /** The exclusive roles of the task's service. */
    private static List<String> exclusive(View view, Task task) {
        return view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                ? ExclusiveRoles.of(service.getSpec())
                : List.of();
    }

    private static List<String> claims(Task task) {
        TaskStatus status = task.getStatus();
        if (status.getUnknownFields().isEmpty() || Rejections.isOver(task)) {
            return List.of();
        }
        return Stream.concat(ProbeResults.of(status).roles().stream(), ProbeDetails.of(status).lateRoles().stream())
                .sorted().toList();
    }

    private static Comparator<Task> presentFirst(View view) {
        return Comparator.comparing(
                task -> DataNodes.isDown(view, task.getNodeId()) || TaskConditions.of(view, task).yieldsName());
    }

    private static Comparator<Task> byLastReport() {
        return Comparator.comparing((Task task) -> Times.of(task.getStatus().getAppliedAt()))
                .thenComparing(Task::getId);
    }

    private static boolean isLost(View view, Task task) {
        return DataNodes.isDown(view, task.getNodeId()) && TaskConditions.of(view, task).yieldsName();
    }

    private static boolean isLate(Task task, String role) {
        return ProbeDetails.of(task.getStatus()).lateRoles().contains(role);
    }

    private static boolean isPromoted(Task task, String role) {
        return ProbeDetails.of(task.getStatus()).promotions().contains(role);
    }

    private static boolean hasLabel(Task task, String role) {
        return task.getAnnotations().containsLabels(HOLDS + role);
    }

    private static boolean isSame(Task one, Task other) {
        return one.getId().equals(other.getId());
    }
}
