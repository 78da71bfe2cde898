package io.osmia.orchestrator.internal.task;

import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;

/**
 * Chooses the spec for a task that is created during an update, but not by it. An update goes slot by slot so that a
 * broken version affects only a few; a drained node, a crash or scaling up must not spread that version.
 */
public final class NewTaskSpecs {

    private final SlotCheck check;

    public NewTaskSpecs(SlotCheck check) {
        this.check = check;
    }

    /** The service with the spec for new slots: the previous spec while the update is paused, else the current one. */
    public static Service forNew(Service service) {
        return switch (service.getUpdateStatus().getState()) {
            case PAUSED, ROLLBACK_PAUSED -> service.hasPreviousSpec() ? former(service) : service;
            default -> service;
        };
    }

    /** The service with its previous spec. */
    public static Service former(Service service) {
        Service.Builder former = service.toBuilder().setSpec(service.getPreviousSpec()).clearSpecVersion();
        if (service.hasPreviousSpecVersion()) {
            former.setSpecVersion(service.getPreviousSpecVersion());
        }
        return former.build();
    }

    /**
     * The service with the spec for the replacement of an ended task: that task's own spec until the update reaches its
     * slot. An update has no status until the leader begins it.
     */
    public Service inPlaceOf(View view, Service service, Task old) {
        return switch (service.getUpdateStatus().getState()) {
            case UNKNOWN, UPDATING, PAUSED, ROLLBACK_PAUSED ->
                !Jobs.is(service) && check.dirty(view, service, old) ? as(service, old) : service;
            default -> service;
        };
    }

    /** The service with the spec of this task. */
    public static Service as(Service service, Task old) {
        ServiceSpec.Builder spec = service.getSpec().toBuilder()
                .setAnnotations(old.getServiceAnnotations())
                .setTask(old.getSpec())
                .clearEndpoint();
        if (old.getEndpoint().hasSpec()) {
            spec.setEndpoint(old.getEndpoint().getSpec());
        }
        Service.Builder former = service.toBuilder().setSpec(spec).clearSpecVersion();
        if (old.hasSpecVersion()) {
            former.setSpecVersion(old.getSpecVersion());
        }
        return former.build();
    }
}
