package io.osmia.orchestrator.internal.reaper;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the history of a slot beyond its limit, and stopped tasks with the desired state REMOVE (rule 3.7). It
 * collects them for a moment and deletes them in batches.
 */
public final class TaskReaper implements Reconciler {

    public static final Duration BATCH_TIME = Duration.ofMillis(250);
    public static final int BATCH_SIZE = 1000;

    private final long most;
    /** Slots that got a task and may now exceed the history limit. */
    private final SortedSet<SlotKey> dirty = new TreeSet<>();
    /** Tasks to delete regardless of the history limit. */
    private final SortedSet<String> cleanup = new TreeSet<>();

    private @Nullable Instant deadline;

    public TaskReaper() {
        this(StoreLimits.ofThisProcess().tasks());
    }

    /**
     * @param most the cluster's task limit; with more tasks than that, a slot that gets a new task loses its history
     */
    public TaskReaper(long most) {
        this.most = most;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        dirty.clear();
        cleanup.clear();
        deadline = null;
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            if (ReaperRules.useless(task)) {
                cleanup.add(task.getId());
                deadline = now;
            } else if ((TaskStates.reapable(task) || !TaskStates.runnable(task))
                    && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service) {
                dirty.add(SlotKey.of(service, task));
            }
        }
        // The former leader may have ended before it pruned a slot, or while the slot's surplus tasks were still stopping.
        dirty.removeIf(slot -> {
            List<Edit> edits = new ArrayList<>();
            return ReaperRules.prune(view, slot, most, edits) && edits.isEmpty();
        });
        if (!dirty.isEmpty()) {
            arm(now);
        }
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && change.kind() != Change.Kind.REMOVE) {
                touched(change.kind(), task, commit.after(), now);
            }
        }
    }

    private void touched(Change.Kind kind, Task task, View after, Instant now) {
        if (ReaperRules.useless(task)) {
            cleanup.add(task.getId());
            arm(now);
        }
        Service service = after.get(Table.SERVICES, task.getServiceId());
        if (service == null) {
            // A user may wait for the end of a removed service, so its last tasks are not delayed.
            if (!task.getServiceId().isEmpty() && cleanup.contains(task.getId())
                    && after.find(Table.TASKS, By.service(task.getServiceId())).size() <= cleanup.size()) {
                deadline = now;
            }
            return;
        }
        SlotKey slot = SlotKey.of(service, task);
        if (kind == Change.Kind.CREATE) {
            dirty.add(slot);
            arm(now);
        } else if (TaskStates.reapable(task) && dirty.contains(slot)) {
            arm(now);
        }
    }

    private void arm(Instant now) {
        if (dirty.size() + cleanup.size() > BATCH_SIZE) {
            deadline = now;
        } else if (deadline == null) {
            deadline = now.plus(BATCH_TIME);
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        if (deadline == null || now.isBefore(deadline)) {
            return Result.REST;
        }
        deadline = null;
        List<Edit> edits = new ArrayList<>();
        cleanup.forEach(id -> edits.add(TaskEdits.reap(id)));
        cleanup.clear();
        dirty.removeIf(slot -> ReaperRules.prune(view, slot, most, edits));
        return Result.of(edits);
    }

    @Override
    public @Nullable Instant deadline() {
        return deadline;
    }
}
