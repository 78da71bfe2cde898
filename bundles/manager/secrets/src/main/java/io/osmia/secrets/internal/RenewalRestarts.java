package io.osmia.secrets.internal;

import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.RenewalAction;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Begins a rolling restart of the services that ask for one after a renewal (rule 9.5.6). The debt is stored with the digest
 * of the new value, and cleared with the restart, so a change of leader neither loses nor repeats it.
 */
final class RenewalRestarts implements Reconciler {

    private static final Set<UpdateState> UNFINISHED =
            Set.of(UpdateState.UPDATING, UpdateState.PAUSED, UpdateState.ROLLBACK_STARTED, UpdateState.ROLLBACK_PAUSED);

    private final List<Edit> unwritten = new ArrayList<>();
    /** Ids of the secrets whose records may name services. */
    private final Set<String> owing = new TreeSet<>();

    /**
     * A node reads the values of variables before it pulls the image, and reports its progress later.
     *
     * @param givenUntil no node has got the former value after this time
     */
    static boolean mayHaveFormerValue(Task task, Instant givenUntil) {
        int state = task.getStatus().getStateValue();
        return state >= TaskState.READY_VALUE
                || (state >= TaskState.ASSIGNED_VALUE && Times.of(task.getMeta().getCreatedAt()).isBefore(givenUntil));
    }

    /**
     * @param before the state before any task could get the value
     * @param givenUntil see {@link #mayHaveFormerValue}
     */
    void sharedValue(String secretId, String digest, View before, Instant givenUntil) {
        owe(secretId, digest, before.find(Table.SERVICES, By.secret(secretId)).stream()
                .filter(service -> restarts(service) && wanted(before, service)
                        .anyMatch(task -> mayHaveFormerValue(task, givenUntil)))
                .map(Service::getId).toList());
    }

    /** The value of one task has changed. A restart that has begun since the task was made covers this too. */
    void ownValue(String secretId, Task task, View before) {
        if (before.get(Table.SERVICES, task.getServiceId()) instanceof Service service && restarts(service)
                && service.getSpec().getTask().getForceUpdate() == task.getSpec().getForceUpdate()) {
            owe(secretId, "", List.of(service.getId()));
        }
    }

    private void owe(String secretId, String digest, List<String> serviceIds) {
        owing.add(secretId);
        unwritten.add(Edit.of("renewal of secret", secretId, tx -> {
            if (tx.get(Table.SECRETS, secretId) instanceof Secret secret) {
                RenewalRecord stored = RenewalRecord.of(secret);
                Set<String> owed = new TreeSet<>(stored.owed());
                if (digest.isEmpty() || !(stored.digest().isEmpty() || stored.digest().equals(digest))) {
                    owed.addAll(serviceIds);
                }
                new RenewalRecord(digest, List.copyOf(owed)).write(tx, secret);
            }
        }));
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.SERVICES);
    }

    @Override
    public void start(View view, Instant now) {
        view.find(Table.SECRETS, By.ALL).stream().filter(secret -> secret.getSpec().hasDriver())
                .forEach(secret -> owing.add(secret.getId()));
    }

    @Override
    public void commit(Commit commit, Instant now) {}

    @Override
    public Result decide(View view, Instant now) {
        if (!unwritten.isEmpty()) {
            return new Result(unwritten, true);
        }
        owing.removeIf(secretId -> owed(view, secretId).isEmpty());
        return Result.of(owing.stream().flatMap(secretId -> owed(view, secretId).stream()
                .filter(serviceId -> !isUpdating(view, serviceId))
                .map(serviceId -> Edit.of("restart of service", serviceId, tx -> settle(tx, secretId, serviceId))))
                .toList());
    }

    @Override
    public void written(View view, Instant now) {
        unwritten.clear();
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    private static List<String> owed(View view, String secretId) {
        return view.get(Table.SECRETS, secretId) instanceof Secret secret ? RenewalRecord.of(secret).owed() : List.of();
    }

    private static void settle(Tx tx, String secretId, String serviceId) {
        if (!(tx.get(Table.SECRETS, secretId) instanceof Secret secret) || isUpdating(tx, serviceId)) {
            return;
        }
        RenewalRecord stored = RenewalRecord.of(secret);
        new RenewalRecord(stored.digest(), stored.owed().stream().filter(id -> !id.equals(serviceId)).toList())
                .write(tx, secret);
        if (tx.get(Table.SERVICES, serviceId) instanceof Service service && restarts(service)) {
            ServiceSpec.Builder spec = service.getSpec().toBuilder();
            spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
            // No update is under way, so the tasks meet their constraints.
            Service changed = Revision.of(tx, service, spec.build(), service.getMeta().getVersion(),
                    new DirtyCheck((_, _) -> true));
            Staging.updated(tx, service, changed);
            SpecHistory.add(tx, service, changed.getSpec(), "secret " + secret.getSpec().getAnnotations().getName());
            tx.update(Table.SERVICES, changed);
        }
    }

    private static boolean restarts(Service service) {
        return RenewalAction.of(service.getSpec().getTask()).restarts();
    }

    /** A restart would resume a paused update, or replace the spec of its rollback. A new update has no status yet. */
    private static boolean isUpdating(View view, String serviceId) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service && (service.hasUpdateStatus()
                ? UNFINISHED.contains(service.getUpdateStatus().getState())
                : wanted(view, service)
                        .anyMatch(task -> !container(task.getSpec()).equals(container(service.getSpec().getTask()))));
    }

    private static ContainerSpec container(TaskSpec spec) {
        return spec.getContainer().toBuilder().clearPullOptions().build();
    }

    private static Stream<Task> wanted(View view, Service service) {
        return view.find(Table.TASKS, By.service(service.getId())).stream().filter(TaskFacts::isWanted);
    }
}
