package io.osmia.plans.internal;

import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.wire.HeapSize;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the commits of a dry run, and ends a run that is too large or takes too long. */
final class PlanRecorder implements Reactor {

    /** Bytes of a new task, with its place in the indices and in the loops. */
    private static final long TASK = 1 << 10;

    /** The same for a new node, and for each of its labels, plugins and resources in the scheduler's copy. */
    private static final long NODE = 2 << 10;
    private static final long NODE_ATTRIBUTE = 32;

    /** Bytes of a requested change besides its object: the loops read its commit later, which keeps a version of the indices. */
    private static final long COMMIT = 4 << 10;

    private final View origin;
    private final Runnable timeCheck;
    private final MemoryLease memory;
    private final Scope scope = new Scope();
    private final ObjectChanges objects = new ObjectChanges();
    private final SortedMap<String, ServiceTrace> traces = new TreeMap<>();

    /** The state after the requested changes and before the work of the loops; null until then. */
    private @Nullable View applied;

    /** Bytes that the lease does not have yet. */
    private long uncounted;

    PlanRecorder(View origin, Runnable timeCheck, MemoryLease memory) {
        this.memory = memory;
        this.origin = origin;
        this.timeCheck = timeCheck;
    }

    /** Complete after {@link #changesApplied}. */
    Scope scope() {
        return scope;
    }

    /** Later commits are the work of the loops. */
    void changesApplied(View view) {
        applied = view;
        scope.addWaitingServices(view);
    }

    @Override
    public void start(View view, Instant now) {
        // All commits since the origin are delivered.
    }

    @Override
    public void commit(Commit commit, Instant now) {
        Set<ServiceTrace> touched = new LinkedHashSet<>();
        for (Change<?> change : commit.changes()) {
            uncounted += size(change);
            if (change.object() instanceof Task task && !task.getServiceId().isEmpty()) {
                ServiceTrace trace = trace(task.getServiceId());
                trace.taskChanged(change.kind(), task, commit.after(), now);
                touched.add(trace);
            } else if (applied == null) {
                requested(change, commit.after(), touched);
            }
        }
        touched.forEach(ServiceTrace::committed);
    }

    private long size(Change<?> change) {
        boolean created = change.kind() == Change.Kind.CREATE;
        return switch (change.object()) {
            case Task _ -> created || applied == null ? TASK : 0;
            case Node node when created -> NODE + NODE_ATTRIBUTE * (node.getSpec().getAnnotations().getLabelsCount()
                    + node.getDescription().getEngine().getLabelsCount()
                    + node.getDescription().getEngine().getPluginsCount()
                    + node.getDescription().getResources().getGenericCount());
            // The object, and the text of its differences.
            default -> applied == null ? COMMIT + 2 * HeapSize.of(change.object()) : 0;
        };
    }

    private void requested(Change<?> change, View after, Set<ServiceTrace> touched) {
        objects.add(change);
        if (change.object() instanceof Service service) {
            scope.addService(service.getId());
            trace(service.getId()).markRequested(service);
        } else if (change.object() instanceof Node node) {
            scope.addNode(after, node.getId());
            for (Task task : after.find(Table.TASKS, By.node(node.getId()))) {
                if (!task.getServiceId().isEmpty()) {
                    trace(task.getServiceId()).count(task, after);
                    touched.add(trace(task.getServiceId()));
                }
            }
        }
    }

    private ServiceTrace trace(String serviceId) {
        return traces.computeIfAbsent(serviceId, id -> new ServiceTrace(id, origin));
    }

    @Override
    public void tick(Instant now) {
        timeCheck.run();
        memory.add(uncounted);
        uncounted = 0;
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    List<ObjectChange> objectChanges(boolean viewer, boolean showsValues) {
        return objects.between(origin, Objects.requireNonNull(applied), viewer, showsValues);
    }

    /** The changed services and those whose tasks have changed, by name; without those of other teams. */
    List<ServiceTrace> affected() {
        TeamScope caller = TeamScope.of(origin, Caller.currentRole());
        return traces.entrySet().stream()
                .filter(trace -> caller.owns(origin, Table.SERVICES, trace.getKey())
                        || caller.owns(Objects.requireNonNull(applied), Table.SERVICES, trace.getKey()))
                .map(Map.Entry::getValue).filter(ServiceTrace::isAffected)
                .sorted(Comparator.comparing(ServiceTrace::name)).toList();
    }
}
