package io.osmia.orchestrator;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.osmia.model.Rebalance;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.Dependencies;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Version;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Replaces the spec of a service, and keeps the former spec for a rollback (rule 1.4.18). A spec whose update was
 * paused is not kept. Changing only replicas or labels neither resumes a paused update nor replaces the kept spec.
 */
public final class Revision {

    private Revision() {}

    /**
     * The service with a new spec. A spec that was not promoted (rule 3.16.7), or that has never run, is not kept.
     *
     * @param read the service version that the client has read, which becomes the spec version
     */
    public static Service of(View view, Service stored, ServiceSpec given, Version read, DirtyCheck check) {
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, stored.getId());
        ServiceSpec spec = Autoscale.bounded(given);
        Service.Builder changed = stored.toBuilder().setSpec(spec).setSpecVersion(read);
        UpdateState state = stored.getUpdateStatus().getState();
        boolean paused = isPaused(stored);
        boolean neverRan = hasNeverRun(view, stored, check);
        boolean underWay = neverRan || paused || state == UpdateState.UPDATING || state == UpdateState.ROLLBACK_STARTED;
        if (Staging.hasTwoSets(staged)
                ? !Staging.differ(stored.getSpec(), spec)
                : underWay && sameTasks(stored.getSpec(), spec)) {
            if (stored.hasPreviousSpec()) {
                changed.setPreviousSpec(carried(stored.getPreviousSpec(), stored.getSpec(), spec));
            }
            return paused && resumes(stored.getSpec(), spec)
                    ? changed.clearUpdateStatus().build()
                    : changed.build();
        }
        // A kept spec with the same tasks has not run either, and may lack a dependency that holds them.
        boolean prefersKept = neverRan && !sameTasks(stored.getPreviousSpec(), stored.getSpec());
        // Without a previous spec, the old set of a staged update would get the new one.
        if (stored.hasPreviousSpec() ? !(paused || prefersKept || Staging.isUnpromoted(staged))
                : !neverRan || StagingLabels.isStaged(spec)) {
            changed.setPreviousSpec(stored.getSpec()).clearPreviousSpecVersion();
            if (stored.hasSpecVersion()) {
                changed.setPreviousSpecVersion(stored.getSpecVersion());
            }
        }
        return changed.clearUpdateStatus().build();
    }

    /**
     * Whether no task has started with the service's spec, while tasks of another one have, or dependencies hold its own
     * (rule 3.12.6). False for a job, and for a service whose tasks show neither.
     */
    public static boolean hasNeverRun(View view, Service service, DirtyCheck check) {
        UpdateState state = service.getUpdateStatus().getState();
        if (JobIteration.isJob(service.getSpec()) || state == UpdateState.ROLLBACK_STARTED
                || (Rebalance.isUnderWay(service) && hasRunItsImage(view, service))) {
            return false;
        }
        Map<Boolean, List<Task>> byDirty = view.find(Table.TASKS, By.service(service.getId())).stream()
                .collect(Collectors.partitioningBy(
                        task -> check.dirtyOn(service, task, () -> view.get(Table.NODES, task.getNodeId()))));
        List<Task> own = byDirty.getOrDefault(false, List.of());
        if (own.stream()
                .anyMatch(Revision::hasRun)) {
            return false;
        }
        List<Task> outdated = byDirty.getOrDefault(true, List.of());
        // An update has no status until the leader begins it.
        boolean due = !service.hasUpdateStatus() && outdated.stream().anyMatch(TaskFacts::isAlive);
        boolean unfinished = due || state == UpdateState.UPDATING || state == UpdateState.PAUSED;
        // After a completed update, ended tasks are mere history if the new ones may have run and been stopped too.
        boolean unstarted = state != UpdateState.ROLLBACK_COMPLETED && !own.isEmpty()
                && own.stream().noneMatch(Revision::mayHaveRun);
        // The history may have lost the task that ran, while its replacement waits for a node.
        boolean isReturning = state == UpdateState.UPDATING && service.hasPreviousSpec()
                && outdated.stream().anyMatch(TaskStates::runnable);
        return isReturning || own.stream().anyMatch(Dependencies::isHeld) || outdated.stream()
                .anyMatch(task -> TaskFacts.isRunning(task) || (unfinished && Rejections.byNode(task))
                        || ((unfinished || unstarted) && mayHaveRun(task)));
    }

    /** During a rebalance, the tasks to be moved count as outdated although they have the spec. */
    private static boolean hasRunItsImage(View view, Service service) {
        return view.find(Table.TASKS, By.service(service.getId())).stream()
                .anyMatch(task -> mayHaveRun(task) && task.getSpec().getContainer().getImage()
                        .equals(service.getSpec().getTask().getContainer().getImage()));
    }

    private static boolean mayHaveRun(Task task) {
        return !task.getNodeId().isEmpty() && task.getStatus().getStateValue() >= TaskState.RUNNING_VALUE
                && !Rejections.byNode(task);
    }

    /** Whether both specs describe the same tasks; the number of replicas may differ. */
    public static boolean sameTasks(ServiceSpec one, ServiceSpec other) {
        return one.getTask().equals(other.getTask()) && EndpointSpecs.sameForTasks(one, other);
    }

    /** Whether the update or the rollback of the service is paused. */
    public static boolean isPaused(Service service) {
        UpdateState state = service.getUpdateStatus().getState();
        return state == UpdateState.PAUSED || state == UpdateState.ROLLBACK_PAUSED;
    }

    /** Whether a paused update resumes: it does when the same spec is submitted again, or other update settings. */
    private static boolean resumes(ServiceSpec stored, ServiceSpec spec) {
        return stored.equals(spec)
                || stored.hasUpdate() != spec.hasUpdate()
                || stored.hasRollback() != spec.hasRollback()
                || !stored.getUpdate().equals(spec.getUpdate())
                || !stored.getRollback().equals(spec.getRollback());
    }

    /**
     * Applies the changes between {@code stored} and {@code spec} to the kept spec, so that a rollback restores the old
     * tasks with the current number of replicas.
     */
    private static ServiceSpec carried(ServiceSpec former, ServiceSpec stored, ServiceSpec spec) {
        ServiceSpec.Builder carried = former.toBuilder();
        for (FieldDescriptor field : ServiceSpec.getDescriptor().getFields()) {
            if (spec.getAllFields().get(field) instanceof Object value) {
                if (!value.equals(stored.getAllFields().get(field))) {
                    carried.setField(field, value);
                }
            } else if (stored.getAllFields().containsKey(field)) {
                carried.clearField(field);
            }
        }
        if (!EndpointSpecs.sameForTasks(former, stored)) {
            carried.setEndpoint(former.getEndpoint())
                    .setAnnotations(PortAddresses.copied(former.getAnnotations(), carried.getAnnotations()));
        }
        ServiceSpec kept = Autoscale.bounded((former.hasTask() ? carried.setTask(former.getTask()) : carried).build());
        // The change may not suit the former settings, such as fewer replicas than their minimum.
        return ServiceSettings.TABLE.newProblem(kept, List.of(former)).isEmpty() ? kept : former;
    }

    /** Only a probe can show that a RUNNING task has not come up. */
    private static boolean hasRun(Task task) {
        return switch (task.getStatus().getState()) {
            case COMPLETE, FAILED -> true;
            case RUNNING -> ConditionRules.reported(task).isUp() || ProbeLabels.readiness(task.getSpec()).isEmpty();
            default -> false;
        };
    }
}
