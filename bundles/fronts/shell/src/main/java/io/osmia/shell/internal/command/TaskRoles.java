package io.osmia.shell.internal.command;

import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The roles of tasks in canary and blue-green updates.
 *
 * @param updates by service id
 */
public record TaskRoles(Map<String, StagedUpdate> updates) {

    /** Asks the leader only if one of the services, of which these are the annotations, can have such an update. */
    public static TaskRoles ask(NodeConnection session, Stream<Annotations> services) {
        boolean possible = services.anyMatch(
                service -> service.containsLabels(ServiceSettings.CANARY.key())
                        || StagingLabels.isBlueGreen(service));
        return new TaskRoles(possible ? OptionalQueries.stagedUpdates(session) : Map.of());
    }

    public TaskRole of(Task task) {
        return TaskRole.of(update(task.getServiceId()), task);
    }

    /** The cell of the column Role; empty for a task that is not meant to run, or whose service has one set. */
    String text(Task task) {
        return TaskFacts.isWanted(task) && updates.containsKey(task.getServiceId())
                ? of(task).name().toLowerCase(Locale.ROOT)
                : "";
    }

    /** The state of the service's staged update; empty if it has none. */
    public String text(Service service) {
        return switch (update(service.getId()).getPhase()) {
            case CANARY, PREVIEW -> unpromoted(service);
            case STANDBY -> "old set on standby";
            case NONE, CLEANUP, UNRECOGNIZED -> "";
        };
    }

    private static String unpromoted(Service service) {
        if (service.getUpdateStatus().getState() == UpdateStatus.UpdateState.PAUSED) {
            return "paused";
        }
        return StagingLabels.awaitsPromotion(service) ? "waiting for promotion" : "starting";
    }

    private StagedUpdate update(String serviceId) {
        return updates.getOrDefault(serviceId, StagedUpdate.getDefaultInstance());
    }
}
