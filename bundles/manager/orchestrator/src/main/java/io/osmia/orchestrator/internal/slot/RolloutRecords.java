package io.osmia.orchestrator.internal.slot;

import io.osmia.model.Rebalance;
import io.osmia.orchestrator.Revision;
import io.osmia.store.RecordKind;
import io.osmia.store.View;
import io.osmia.wire.osmia.Rollout;
import io.osmia.wire.swarmkit.Service;
import java.util.Optional;

/** The stored {@link Rollout} of each service, by its id. */
public final class RolloutRecords {

    public static final RecordKind<Rollout> ROLLOUTS =
            new RecordKind<>("osmia.rollout", "rolling updates", Rollout.getDefaultInstance(), true);

    private RolloutRecords() {}

    /** Empty if the record is of an earlier update. */
    public static Optional<Rollout> of(View view, Service service) {
        if (!service.hasUpdateStatus() || Revision.isPaused(service)) {
            return Optional.empty();
        }
        Rollout stored = ROLLOUTS.get(view, service.getId());
        Rollout expected = begun(service, stored.getId());
        boolean matches = stored.getId() != 0 && stored.getStartedAt().equals(expected.getStartedAt())
                && stored.getRollback() == expected.getRollback() && stored.getRebalance() == expected.getRebalance();
        return matches ? Optional.of(stored) : Optional.empty();
    }

    public static Rollout begun(Service service, long id) {
        return Rollout.newBuilder().setId(id).setStartedAt(service.getUpdateStatus().getStartedAt())
                .setRollback(UpdateRules.of(service).rollback()).setRebalance(Rebalance.isUnderWay(service)).build();
    }
}
