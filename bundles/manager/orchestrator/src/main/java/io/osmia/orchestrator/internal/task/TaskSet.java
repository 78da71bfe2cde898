package io.osmia.orchestrator.internal.task;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import com.google.protobuf.Message;
import io.osmia.model.TaskRole;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Version;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One set of tasks of a service, presented as if it were the whole service. Diffs, restarts and drains thus keep both
 * sets of a canary or blue-green update complete without knowing of them (rule 3.16.4).
 *
 * @param view lacks the other tasks of the service
 * @param service has the spec and the spec version of this set
 */
public record TaskSet(TaskRole role, View view, Service service) {

    /** The set with the role LIVE, and then the second set if the service has one. */
    public static List<TaskSet> all(View view, Service service) {
        StagedUpdate update = STAGED_UPDATE.get(view, service.getId());
        return switch (update.getPhase()) {
            case NONE, UNRECOGNIZED -> List.of(new TaskSet(TaskRole.LIVE, view, service));
            case CANARY -> List.of(of(TaskRole.LIVE, view, update, older(service, update)),
                    of(TaskRole.CANARY, view, update, newer(service, update)));
            case PREVIEW -> List.of(of(TaskRole.LIVE, view, update, older(service, update)),
                    of(TaskRole.PREVIEW, view, update, newer(service, update)));
            case STANDBY -> List.of(of(TaskRole.LIVE, view, update, newer(service, update)),
                    of(TaskRole.STANDBY, view, update, older(service, update)));
            case CLEANUP -> List.of(of(TaskRole.LIVE, view, update, service.toBuilder()));
        };
    }

    /** The set of the task; empty if the task is discarded. */
    public static Optional<TaskSet> of(View view, Service service, Task task) {
        TaskRole role = TaskRole.of(STAGED_UPDATE.get(view, service.getId()), task);
        return all(view, service).stream().filter(set -> set.role == role).findFirst();
    }

    private static TaskSet of(TaskRole role, View view, StagedUpdate update, Service.Builder service) {
        // In this state a task is replaced with its own spec, and empty slots get the spec of the set.
        service.getUpdateStatusBuilder().setState(UpdateState.UPDATING);
        return new TaskSet(role, new Members(view, update, role), service.build());
    }

    private static Service.Builder older(Service service, StagedUpdate update) {
        long version = Math.clamp(service.getPreviousSpecVersion().getIndex(), update.getOldFrom(),
                Math.max(update.getOldFrom(), update.getOldTo()));
        return service.toBuilder()
                .setSpec(service.hasPreviousSpec() ? service.getPreviousSpec() : service.getSpec())
                .setSpecVersion(Version.newBuilder().setIndex(version));
    }

    private static Service.Builder newer(Service service, StagedUpdate update) {
        long version = Math.max(service.getSpecVersion().getIndex(), update.getNewFrom());
        return service.toBuilder().setSpecVersion(Version.newBuilder().setIndex(version));
    }

    private record Members(View view, StagedUpdate update, TaskRole role) implements View {

        @Override
        public long version() {
            return view.version();
        }

        @Override
        public <T extends Message> @Nullable T get(Table<T> table, String id) {
            return view.get(table, id);
        }

        @Override
        public <T extends Message> List<T> find(Table<T> table, By by) {
            return view.find(table, by).stream()
                    .filter(object -> !(object instanceof Task task)
                            || !task.getServiceId().equals(update.getServiceId())
                            || TaskRole.of(update, task) == role)
                    .toList();
        }

        @Override
        public int count(Table<?> table) {
            return view.count(table);
        }
    }
}
