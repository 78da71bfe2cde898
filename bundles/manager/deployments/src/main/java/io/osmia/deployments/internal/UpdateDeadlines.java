package io.osmia.deployments.internal;

import io.osmia.settings.ConditionRules;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.UpdateTimes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets the update of a service fail when one of its new tasks has been starting for too long (rule 3.18.7), whoever has made the
 * update. Without it, the start period of Compose mode would delay a failure action by a day.
 */
final class UpdateDeadlines {

    private final DeploymentParts parts;
    /** By the id of a starting task. */
    private final DeadlineQueue deadlines = new DeadlineQueue();

    UpdateDeadlines(DeploymentParts parts) {
        this.parts = parts;
    }

    void start(View view, Instant now) {
        deadlines.clear();
        view.find(Table.SERVICES, By.ALL).stream().filter(UpdateDeadlines::isUpdating)
                .flatMap(service -> view.find(Table.TASKS, By.service(service.getId())).stream())
                .forEach(task -> taskChanged(view, task, now));
    }

    void taskChanged(View view, Task task, Instant now) {
        deadlines.remove(task.getId());
        limit(view, task).ifPresent(limit -> {
            Duration starting = Duration.between(Times.of(task.getMeta().getUpdatedAt()), parts.access().clock().now());
            // After an outage of the managers, the node first has to report how the start has ended.
            Duration least = Collections.min(List.of(limit, Duration.ofMinutes(1)));
            deadlines.set(task.getId(),
                    now.plusMillis(Math.clamp(limit.minus(starting).toMillis(), least.toMillis(), limit.toMillis())));
        });
    }

    void tick(Instant now) {
        for (String id : deadlines.takeAllDue(now)) {
            View view = parts.view();
            if (view.get(Table.TASKS, id) instanceof Task task
                    && limit(view, task).orElse(null) instanceof Duration limit
                    && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service) {
                if (view.get(Table.NODES, task.getNodeId()) instanceof Node node
                        && node.getStatus().getState() == NodeStatus.State.READY) {
                    parts.write(parts.tasks(view, service)
                            .failUpdate(UpdateCode.DEADLINE_PASSED,
                                    "task " + id + " was not ready within " + Lines.of(limit))::apply);
                } else {
                    deadlines.set(id, now.plus(Duration.ofMinutes(1)));
                }
            }
        }
    }

    private static boolean isUpdating(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.UPDATING;
    }

    /** Empty unless the task is starting, or fails its readiness probe, in an update that has a deadline. */
    private Optional<Duration> limit(View view, Task task) {
        boolean isComingUp = switch (ConditionRules.reported(task)) {
            case STARTING, UNREADY -> true;
            case WAITING, READY, STANDBY, UNCONFIRMED, KEPT, KEPT_IDLE, LOST, EVICTED, WITHDRAWN, STOPPING, ENDED ->
                false;
        };
        if (!isComingUp
                || !(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service)
                || !isUpdating(service)) {
            return Optional.empty();
        }
        ServiceSpec spec = service.getSpec();
        UpdateConfig.FailureAction action = spec.getUpdate().getFailureAction();
        boolean byDefault = action == UpdateConfig.FailureAction.ROLLBACK && ServiceSettings.COMPOSE.isSet(spec);
        return new UpdateTimes(spec, byDefault).deadline()
                .filter(_ -> action != UpdateConfig.FailureAction.CONTINUE
                        && parts.tasks(view, service).isUpToDate(task));
    }

    @Nullable
    Instant deadline() {
        return deadlines.first();
    }
}
