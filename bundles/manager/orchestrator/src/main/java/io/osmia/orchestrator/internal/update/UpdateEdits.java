package io.osmia.orchestrator.internal.update;

import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.Staging;
import io.osmia.store.Table;
import io.osmia.store.loop.Edit;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;

/** The changes that an update makes to its service. Each is skipped if the service has got another spec meanwhile. */
public final class UpdateEdits {

    private UpdateEdits() {}

    /** Writes the update status. Only UPDATING is written to a service without a status. */
    static Edit progress(String serviceId, ServiceSpec spec, UpdateStatus status) {
        return Edit.of("update status of service", serviceId, tx -> {
            Service service = tx.get(Table.SERVICES, serviceId);
            if (service == null || !service.getSpec().equals(spec)) {
                return;
            }
            // rules 3.6.3, 3.6.7: an existing status is not reset to UPDATING, and a cleared one is not completed
            boolean begins = status.getState() == UpdateState.UPDATING;
            if (begins != service.hasUpdateStatus()) {
                UpdateStatus merged = service.getUpdateStatus().toBuilder()
                        .mergeFrom(UpdateReport.at(tx.now(), status))
                        .build();
                tx.update(Table.SERVICES, service.toBuilder().setUpdateStatus(merged).build());
            }
        });
    }

    /** Sets the message of an update that is under way. */
    public static Edit explain(String serviceId, UpdateCode code, String message) {
        return Edit.of("update message of service", serviceId, tx -> {
            Service service = tx.get(Table.SERVICES, serviceId);
            if (service != null
                    && service.getUpdateStatus().getState() == UpdateState.UPDATING
                    && !service.getUpdateStatus().getMessage().equals(message)) {
                Service.Builder explained = service.toBuilder();
                UpdateCodes.set(explained.getUpdateStatusBuilder(), code, message);
                tx.update(Table.SERVICES, explained.build());
            }
        });
    }

    /** Puts the previous spec back (rule 3.6.6). */
    static Edit rollBack(String serviceId, ServiceSpec spec, UpdateStatus status) {
        return Edit.of("rollback of service", serviceId, tx -> {
            Service service = tx.get(Table.SERVICES, serviceId);
            if (service == null || !service.getSpec().equals(spec) || !service.hasPreviousSpec()) {
                return;
            }
            Service.Builder former = service.toBuilder()
                    .setSpec(service.getPreviousSpec())
                    .clearPreviousSpec()
                    .clearSpecVersion()
                    .clearPreviousSpecVersion()
                    .setUpdateStatus(UpdateReport.at(tx.now(), status));
            if (service.hasPreviousSpecVersion()) {
                former.setSpecVersion(service.getPreviousSpecVersion());
            }
            tx.update(Table.SERVICES, former.build());
            Staging.rolledBack(tx, serviceId);
            SpecHistory.add(tx, service, former.getSpec(), SpecHistory.AUTOMATIC_ROLLBACK);
        });
    }
}
