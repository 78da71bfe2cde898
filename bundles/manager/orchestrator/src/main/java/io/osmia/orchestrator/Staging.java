package io.osmia.orchestrator;

import io.osmia.availability.TaskConditions;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.MaxUnavailable;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.List;
import static io.osmia.store.RecordKind.STAGED_UPDATE;

/**
 * Changes the phase of a canary or blue-green update (rule 3.16). Each change is part of the transaction that changes
 * the service, so no loop sees a new spec without its phase, and all traffic moves in one commit.
 */
public final class Staging {

    private Staging() {}

    /** Whether the update has yet to be promoted. */
    public static boolean isUnpromoted(StagedUpdate update) {
        return update.getPhase() == Phase.CANARY || update.getPhase() == Phase.PREVIEW;
    }

    /** Whether the service has two sets of tasks. Its previous spec is then the spec of the old set. */
    public static boolean hasTwoSets(StagedUpdate update) {
        return isUnpromoted(update) || update.getPhase() == Phase.STANDBY;
    }

    /** Whether tasks of one spec are outdated for the other. New credentials for a registry outdate no task. */
    public static boolean differ(ServiceSpec one, ServiceSpec other) {
        return !DirtyCheck.withoutPullOptions(one.getTask()).equals(DirtyCheck.withoutPullOptions(other.getTask()))
                || !EndpointSpecs.sameForTasks(one, other)
                || DockerSocket.of(one) != DockerSocket.of(other);
    }

    /** Follows an update from {@code stored} to {@code updated} that is no rollback. */
    public static void updated(Tx tx, Service stored, Service updated) {
        StagedUpdate update = STAGED_UPDATE.get(tx, stored.getId());
        ServiceSpec spec = updated.getSpec();
        if (!StagingLabels.isStaged(spec) || (isUnpromoted(update) && !differ(updated.getPreviousSpec(), spec))) {
            if (hasTwoSets(update)) {
                put(tx, withLiveSet(update));
            }
        } else if (!updated.hasUpdateStatus() && differ(stored.getSpec(), spec)) {
            begin(tx, update, updated);
        } else if (isUnpromoted(update) && update.getPhase() != firstPhase(spec)) {
            put(tx, update.toBuilder().setPhase(firstPhase(spec)).clearSince());
        }
    }

    /** A service without tasks has nothing to protect, so its update is an ordinary one. */
    private static void begin(Tx tx, StagedUpdate former, Service service) {
        List<Task> tasks = tx.find(Table.TASKS, By.service(service.getId()));
        if (former.getPhase() == Phase.NONE && tasks.stream().noneMatch(TaskFacts::isWanted)) {
            return;
        }
        // Tasks that were imported from a swarm may have higher versions than this store.
        long highest = tasks.stream().mapToLong(task -> task.getSpecVersion().getIndex()).max().orElse(0);
        long first = Math.max(service.getSpecVersion().getIndex(), Math.max(highest, former.getNewFrom()) + 1);
        StagedUpdate.Builder update = withLiveSet(former);
        put(tx, update.setServiceId(service.getId())
                .setPhase(firstPhase(service.getSpec()))
                .setOldTo(Math.min(update.getOldTo(), first - 1))
                .setNewFrom(first));
    }

    private static Phase firstPhase(ServiceSpec spec) {
        return StagingLabels.isBlueGreen(spec) ? Phase.PREVIEW : Phase.CANARY;
    }

    /** Follows a rollback: the old set gets all traffic, unless too few of its tasks are ready. */
    public static void rolledBack(Tx tx, String serviceId) {
        StagedUpdate update = STAGED_UPDATE.get(tx, serviceId);
        if (update.getPhase() == Phase.STANDBY && canTakeTraffic(tx, update)) {
            put(tx, update.toBuilder().setPhase(Phase.CLEANUP).clearSince());
        } else if (hasTwoSets(update)) {
            put(tx, withLiveSet(update));
        }
    }

    /** Whether the set that stands by has a ready task, and as many as the gate demands of the service (rule 3.19). */
    private static boolean canTakeTraffic(View view, StagedUpdate update) {
        List<Task> ready = view.find(Table.TASKS, By.service(update.getServiceId())).stream()
                .filter(task -> ConditionRules.reported(task).isUp()
                        && TaskRole.of(update, task) == TaskRole.STANDBY)
                .toList();
        if (view.get(Table.SERVICES, update.getServiceId()) instanceof Service service
                && MaxUnavailable.find(service.getSpec())
                        .orElse(null) instanceof MaxUnavailable most) {
            long replicas = service.getSpec().getReplicated().getReplicas();
            return ready.stream().filter(task -> TaskConditions.of(view, task).isWorking()).count() >= Math.max(1,
                    replicas - most.of(replicas));
        }
        return !ready.isEmpty();
    }

    /** Promotes an update for which {@link #isUnpromoted} holds, and returns the changed service. */
    public static Service promote(Tx tx, Service service) {
        StagedUpdate update = STAGED_UPDATE.get(tx, service.getId());
        Service.Builder promoted = service.toBuilder();
        UpdateStatus.Builder status = promoted.getUpdateStatusBuilder();
        if (!status.hasStartedAt()) {
            status.setStartedAt(tx.now());
        }
        if (update.getPhase() == Phase.CANARY) {
            STAGED_UPDATE.remove(tx, service.getId()); // the rolling update stops the old tasks of the canaries' slots
            status.setState(UpdateState.UPDATING).setMessage("update in progress");
        } else {
            put(tx, update.toBuilder().setPhase(Phase.STANDBY).setSince(tx.now()));
            status.setState(UpdateState.COMPLETED).setMessage("update completed").setCompletedAt(tx.now());
        }
        return tx.update(Table.SERVICES, promoted.build());
    }

    /** Has the old set of a promoted blue-green update stopped. */
    public static void endStandby(Tx tx, StagedUpdate update) {
        put(tx, withLiveSet(update));
    }

    /** The record in which only the tasks with the role LIVE stay. */
    private static StagedUpdate.Builder withLiveSet(StagedUpdate update) {
        StagedUpdate.Builder cleanup = update.toBuilder().setPhase(Phase.CLEANUP).clearSince();
        return update.getPhase() == Phase.STANDBY || update.getPhase() == Phase.NONE
                ? cleanup.setOldFrom(update.getNewFrom()).setOldTo(Long.MAX_VALUE)
                : cleanup;
    }

    private static void put(Tx tx, StagedUpdate.Builder update) {
        STAGED_UPDATE.put(tx, update.getServiceId(), update.build());
    }
}
