package io.osmia.orchestrator;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.osmia.settings.Autoscale;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.PortAddresses;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Version;

/**
 * Replaces the spec of a service, and keeps the former spec for a rollback (rule 1.4.18). A spec whose update was
 * paused is not kept. Changing only replicas or labels neither resumes a paused update nor replaces the kept spec.
 */
public final class Revision {

    private Revision() {}

    /** As the other method, for a service without a canary or blue-green update. */
    public static Service of(Service stored, ServiceSpec given, Version read) {
        return of(stored, given, read, StagedUpdate.getDefaultInstance());
    }

    /**
     * The service with a new spec. A spec that has not been promoted is not kept (rule 3.16.7).
     *
     * @param read the service version that the client has read, which becomes the spec version
     */
    public static Service of(Service stored, ServiceSpec given, Version read, StagedUpdate staged) {
        ServiceSpec spec = Autoscale.bounded(given);
        Service.Builder changed = stored.toBuilder().setSpec(spec).setSpecVersion(read);
        UpdateState state = stored.getUpdateStatus().getState();
        boolean paused = state == UpdateState.PAUSED || state == UpdateState.ROLLBACK_PAUSED;
        boolean underWay = paused || state == UpdateState.UPDATING || state == UpdateState.ROLLBACK_STARTED;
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
        if (!(paused || Staging.isUnpromoted(staged)) || !stored.hasPreviousSpec()) {
            changed.setPreviousSpec(stored.getSpec()).clearPreviousSpecVersion();
            if (stored.hasSpecVersion()) {
                changed.setPreviousSpecVersion(stored.getSpecVersion());
            }
        }
        return changed.clearUpdateStatus().build();
    }

    /** Whether both specs describe the same tasks; the number of replicas may differ. */
    public static boolean sameTasks(ServiceSpec one, ServiceSpec other) {
        return one.getTask().equals(other.getTask()) && EndpointSpecs.sameForTasks(one, other);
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
        return Autoscale.bounded((former.hasTask() ? carried.setTask(former.getTask()) : carried).build());
    }
}
