package io.osmia.deployments.internal;

import io.osmia.model.StopCause;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceWrites;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig.FailureAction;
import java.util.Collection;
import java.util.List;

/** A newer image may have converted its data, which the older one would refuse or damage. So a rollback leaves it (rule 3.18.6). */
final class Downgrades {

    private Downgrades() {}

    /** The names of the services for which these inverse writes would be such a downgrade. */
    static List<String> among(View view, Collection<ServiceWrite> undo) {
        return undo.stream().filter(write -> write.hasAfter() && Specs.service(view, ServiceWrites.name(write))
                .filter(service -> isDowngrade(view, service, write.getAfter())).isPresent()).map(ServiceWrites::name)
                .toList();
    }

    private static boolean isDowngrade(View view, Service service, ServiceSpec former) {
        ServiceSpec spec = service.getSpec();
        return !image(spec.getTask()).equals(image(former.getTask())) && !ConvergenceRules.isJob(service)
                && spec.getUpdate().getFailureAction() != FailureAction.ROLLBACK
                && writesAlone(view, spec) && view.find(Table.TASKS, By.service(service.getId())).stream()
                        .anyMatch(task -> image(task.getSpec()).equals(image(spec.getTask())) && hasStarted(task));
    }

    /** Files that replicas share, such as uploads, have no format that one of them converts at its start. */
    private static boolean writesAlone(View view, ServiceSpec spec) {
        VolumeWriters local = DataScheduling.writers(view, spec);
        if (local.stopsFirst()) {
            return VolumeWriters.asksForSeveralNodes(spec) || !local.sharedByReplicas().containsAll(local.names());
        }
        return !VolumeWriters.areSeveral(spec)
                && VolumePolicy.of(spec, () -> view.find(Table.CLUSTERS, By.ALL)).dataMounts(spec).stream()
                        .anyMatch(mount -> spec.getReplicated().getReplicas() == 1
                                || mount.getType() == Mount.Type.CLUSTER
                                || NamedVolumes.dependsOn(mount.getSource(), ".Task.Slot"));
    }

    private static boolean hasStarted(Task task) {
        return switch (task.getStatus().getState()) {
            case STARTING, RUNNING, COMPLETE, FAILED, ORPHANED -> true;
            case SHUTDOWN -> !StopCause.CANCELLED.explains(task);
            default -> false;
        };
    }

    private static String image(TaskSpec task) {
        return task.getContainer().getImage();
    }
}
