package io.osmia.control.calls;

import com.google.protobuf.Timestamp;
import io.osmia.control.Refusal;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Optional;

/** Checks updates and rollbacks of a service, and computes the result of a rollback (rules 1.1.6 and 1.4.18). */
final class ServiceChange {

    private ServiceChange() {}

    /** Why the spec cannot replace the stored spec. */
    static Optional<Refusal> objection(View view, ServiceSpec stored, ServiceSpec spec) {
        if (!stored.getNetworksList().equals(spec.getNetworksList())
                && stored.getTask().getNetworksList().equals(spec.getTask().getNetworksList())) {
            return Optional.of(Refusal.unimplemented("networks must be migrated to TaskSpec before being changed"));
        }
        Optional<Refusal> missing = ServicePayloads.missing(view, spec);
        if (missing.isPresent()) {
            return missing;
        }
        if (stored.getModeCase() != spec.getModeCase()) {
            return Optional.of(Refusal.unimplemented("service mode change is not allowed"));
        }
        if (!stored.getAnnotations().getName().equals(spec.getAnnotations().getName())) {
            return Optional.of(Refusal.unimplemented("renaming services is not supported"));
        }
        return Optional.empty();
    }

    /** Why the service cannot be rolled back. */
    static Optional<Refusal> objectionToRollback(Service stored) {
        return stored.hasPreviousSpec()
                ? Optional.empty()
                : Optional.of(
                        Refusal.precondition("service " + stored.getId() + " does not have a previous spec"));
    }

    /** The service with its current and previous spec swapped. */
    static Service rolledBack(Service stored, Timestamp now) {
        Service.Builder changed = withFormer(stored)
                .setSpec(stored.getPreviousSpec())
                .clearSpecVersion()
                .setUpdateStatus(UpdateStatus.newBuilder()
                        .setState(UpdateState.ROLLBACK_STARTED)
                        .setMessage("manually requested rollback")
                        .setStartedAt(now));
        if (stored.hasPreviousSpecVersion()) {
            changed.setSpecVersion(stored.getPreviousSpecVersion());
        }
        return changed.build();
    }

    private static Service.Builder withFormer(Service stored) {
        Service.Builder changed = stored.toBuilder().setPreviousSpec(stored.getSpec()).clearPreviousSpecVersion();
        if (stored.hasSpecVersion()) {
            changed.setPreviousSpecVersion(stored.getSpecVersion());
        }
        return changed;
    }
}
