package io.osmia.orchestrator.internal.update;

import com.google.protobuf.Timestamp;
import io.osmia.model.Rebalance;
import io.osmia.orchestrator.internal.slot.UpdateRules;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Optional;

/** Builds the edits of a service's update status (rules 3.6.3, 3.6.6, 3.6.7). */
public final class UpdateReport {

    private static final String IN_PROGRESS = "update in progress";

    private UpdateReport() {}

    public static Edit begun(Service service) {
        return progress(service, status(UpdateState.UPDATING, IN_PROGRESS));
    }

    /**
     * The edit that shows in the status why the update waits, or that it no longer does. Rollbacks and rebalances keep their message.
     *
     * @param reason empty if it does not wait
     */
    static Optional<Edit> waiting(View view, Service service, UpdateCode code, String reason) {
        String message = reason.isEmpty() ? IN_PROGRESS : reason;
        return Optional.ofNullable(view.get(Table.SERVICES, service.getId()))
                .filter(stored -> stored.getUpdateStatus().getState() == UpdateState.UPDATING
                        && !Rebalance.isUnderWay(stored)
                        && !stored.getUpdateStatus().getMessage().equals(message))
                .map(_ -> UpdateEdits.explain(service.getId(), reason.isEmpty() ? UpdateCode.PLAIN_UPDATE : code,
                        message));
    }

    static Edit completed(Service service, boolean rollback) {
        UpdateStatus.Builder status = rollback
                ? status(UpdateState.ROLLBACK_COMPLETED, "rollback completed")
                : status(UpdateState.COMPLETED,
                        Rebalance.isUnderWay(service) ? "rebalance completed" : "update completed");
        return progress(service, status);
    }

    /** Pauses or rolls back a failed update. A failed rollback is paused, never rolled back itself. */
    public static Edit failed(Service service, UpdateRules rules, String task) {
        return abandoned(service, rules, UpdateCode.PLAIN_UPDATE,
                " due to failure or early termination of task " + task);
    }

    /** @param reason follows words such as "update paused" */
    public static Edit abandoned(Service service, UpdateRules rules, UpdateCode code, String reason) {
        if (Rebalance.isUnderWay(service)) {
            // The spec is not at fault, and a paused update would give new slots the previous spec (rule 3.17.3).
            return progress(service, status(UpdateState.COMPLETED,
                    UpdateCode.REBALANCE_STOPPED, "rebalance stopped" + reason));
        }
        boolean rollBack = rules.action() == UpdateConfig.FailureAction.ROLLBACK;
        if (rollBack && !rules.rollback() && service.hasPreviousSpec()) {
            UpdateStatus status = status(UpdateState.ROLLBACK_STARTED, code, "update rolled back" + reason)
                    .build();
            return UpdateEdits.rollBack(service.getId(), service.getSpec(), status);
        }
        UpdateState state = rules.rollback() ? UpdateState.ROLLBACK_PAUSED : UpdateState.PAUSED;
        return progress(service,
                status(state, code, (rollBack && rules.rollback() ? "rollback paused" : "update paused") + reason));
    }

    /** The status with {@code now} as its start or completion time, depending on its state. */
    static UpdateStatus at(Timestamp now, UpdateStatus status) {
        return switch (status.getState()) {
            case UPDATING, ROLLBACK_STARTED -> status.toBuilder().setStartedAt(now).build();
            case COMPLETED, ROLLBACK_COMPLETED -> status.toBuilder().setCompletedAt(now).build();
            case UNKNOWN, PAUSED, ROLLBACK_PAUSED, UNRECOGNIZED -> status;
        };
    }

    private static UpdateStatus.Builder status(UpdateState state, String message) {
        return UpdateStatus.newBuilder().setState(state).setMessage(message);
    }

    private static UpdateStatus.Builder status(UpdateState state, UpdateCode code, String message) {
        return UpdateCodes.set(UpdateStatus.newBuilder().setState(state), code, message);
    }

    private static Edit progress(Service service, UpdateStatus.Builder status) {
        return UpdateEdits.progress(service.getId(), service.getSpec(), status.build());
    }
}
