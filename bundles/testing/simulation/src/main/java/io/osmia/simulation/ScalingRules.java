package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import static io.osmia.store.RecordKind.SCALE_HISTORY;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.ScaleChange;
import io.osmia.wire.osmia.ScaleHistory;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Set;

/** Invariants of autoscaling (rule 3.11), checked after each commit. */
final class ScalingRules {

    private static final Set<UpdateState> SETTLED =
            Set.of(UpdateState.UNKNOWN, UpdateState.PAUSED, UpdateState.COMPLETED, UpdateState.ROLLBACK_COMPLETED);

    private ScalingRules() {}

    static void look(Commit commit) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Service service && ServiceSettings.AUTOSCALE.isSet(service.getSpec())) {
                require(Autoscale.bounded(service.getSpec()).equals(service.getSpec()),
                        "replicas stay within their bounds", service);
                ScaleHistory history = SCALE_HISTORY.get(commit.after(), service.getId());
                if (change.former() instanceof Service former && history.getChangesCount() > 0
                        && !history.equals(SCALE_HISTORY.get(commit.before(), service.getId()))) {
                    scaled(former, service, history.getChangesList().getLast());
                }
            }
        }
    }

    private static void scaled(Service former, Service service, ScaleChange change) {
        require(SETTLED.contains(former.getUpdateStatus().getState())
                || UpdateCodes.of(former.getUpdateStatus()) == UpdateCode.AWAITING_DEPENDENCY
                || UpdateCodes.of(former.getUpdateStatus()) == UpdateCode.AWAITING_REPLICAS,
                "no scaling during an update", former);
        require(change.getFrom() == former.getSpec().getReplicated().getReplicas()
                && change.getTo() == service.getSpec().getReplicated().getReplicas()
                && change.getFrom() != change.getTo(), "the event has the replicas", change);
        require(change.getTo() > change.getFrom() || !change.getReason().contains("no measurement"),
                "never down while a figure is missing", change);
        require(withoutReplicas(former).equals(withoutReplicas(service)), "scaling changes nothing but replicas",
                service);
    }

    private static Service withoutReplicas(Service service) {
        Service.Builder rest = service.toBuilder().clearMeta();
        rest.getSpecBuilder().clearReplicated();
        if (rest.hasPreviousSpec()) {
            rest.getPreviousSpecBuilder().clearReplicated();
        }
        return rest.build();
    }
}
