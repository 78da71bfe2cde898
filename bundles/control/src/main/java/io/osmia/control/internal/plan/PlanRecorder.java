package io.osmia.control.internal.plan;

import io.grpc.Status;
import io.osmia.control.internal.rules.Refusal;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the commits of a dry run, and ends a run that is too large or takes too long. */
final class PlanRecorder implements Reactor {

    /** Limits the memory of a plan. */
    private static final int MOST_NEW_OBJECTS = 200_000;

    private final View origin;
    private final Runnable timeCheck;
    private final Scope scope = new Scope();
    private final ObjectChanges objects = new ObjectChanges();
    private final SortedMap<String, ServiceTrace> traces = new TreeMap<>();

    /** The state after the requested changes and before the work of the loops; null until then. */
    private @Nullable View applied;
    private int newObjects;

    PlanRecorder(View origin, Runnable timeCheck) {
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
            newObjects += change.kind() == Change.Kind.CREATE ? 1 : 0;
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
        if (newObjects > MOST_NEW_OBJECTS) {
            throw new Refusal(Status.Code.RESOURCE_EXHAUSTED,
                    "the plan creates more than " + MOST_NEW_OBJECTS + " tasks and nodes; plan a smaller change")
                    .exception();
        }
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    List<ObjectChange> objectChanges(boolean viewer) {
        return objects.between(origin, Objects.requireNonNull(applied), viewer);
    }

    /** The changed services and those whose tasks have changed, by name. */
    List<ServiceTrace> affected() {
        return traces.values().stream().filter(ServiceTrace::isAffected)
                .sorted(Comparator.comparing(ServiceTrace::name)).toList();
    }
}
