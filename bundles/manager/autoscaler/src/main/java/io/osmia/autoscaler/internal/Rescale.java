package io.osmia.autoscaler.internal;

import static io.osmia.store.RecordKind.SCALE_HISTORY;
import io.osmia.settings.Autoscale;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.ScaleChange;
import io.osmia.wire.osmia.ScaleHistory;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;

/**
 * Sets the replicas of a service, and records why (rule 3.11.5). The spec version and the update status stay, so no task
 * becomes outdated.
 *
 * @param measured the service as it was measured
 */
record Rescale(Service measured, long replicas, String reason) implements Edit {

    private static final int KEPT = 10;

    /** Whether an update or a rollback is under way. An update that cannot go on leaves the running version to scale. */
    static boolean isUpdating(Service service) {
        return switch (service.getUpdateStatus().getState()) {
            case UPDATING -> UpdateCodes.of(service.getUpdateStatus()) != UpdateCode.AWAITING_DEPENDENCY
                    && UpdateCodes.of(service.getUpdateStatus()) != UpdateCode.AWAITING_REPLICAS;
            case ROLLBACK_STARTED, ROLLBACK_PAUSED -> true;
            case PAUSED, COMPLETED, ROLLBACK_COMPLETED, UNKNOWN, UNRECOGNIZED -> false;
        };
    }

    @Override
    public void apply(Tx tx) {
        Service stored = tx.get(Table.SERVICES, measured.getId());
        if (stored == null || !stored.getSpec().equals(measured.getSpec()) || isUpdating(stored)) {
            return;
        }
        Service.Builder scaled = stored.toBuilder().setSpec(Autoscale.withReplicas(stored.getSpec(), replicas));
        if (stored.hasPreviousSpec()) {
            // A rollback then restores the former tasks, but not the replicas of a former load.
            scaled.setPreviousSpec(Autoscale.withReplicas(stored.getPreviousSpec(), replicas));
        }
        tx.update(Table.SERVICES, scaled.build());
        ScaleHistory.Builder history = SCALE_HISTORY.get(tx, stored.getId()).toBuilder()
                .setServiceName(stored.getSpec().getAnnotations().getName())
                .addChanges(ScaleChange.newBuilder()
                        .setTime(tx.now())
                        .setFrom(stored.getSpec().getReplicated().getReplicas())
                        .setTo(replicas)
                        .setReason(reason));
        while (history.getChangesCount() > KEPT) {
            history.removeChanges(0);
        }
        SCALE_HISTORY.put(tx, stored.getId(), history.build());
    }

    @Override
    public String describe() {
        return "scaling of service " + measured.getId() + " to " + replicas;
    }
}
