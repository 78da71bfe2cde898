package io.osmia.plans.internal;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services that the changes of a plan concern. A loop that starts reads the whole cluster, which would cost more than the
 * plan itself, and would continue the unrelated updates in progress. So the loops of a plan get shorter lists of all objects.
 * Queries by id or by index see every object.
 */
final class Scope {

    private final SortedSet<String> services = new TreeSet<>();
    private boolean hasNodes;

    void addService(String id) {
        services.add(id);
    }

    /** Adds the services with tasks on the node, and the global services, which may get one there. */
    void addNode(View view, String id) {
        addServicesOfTasks(view, By.node(id));
        if (!hasNodes) {
            view.find(Table.SERVICES, By.ALL).stream()
                    .filter(service -> service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob())
                    .forEach(service -> services.add(service.getId()));
        }
        hasNodes = true;
    }

    /** Adds the services with pending tasks: any change may make room for them, and their updates then continue. */
    void addWaitingServices(View view) {
        addServicesOfTasks(view, By.or(List.of(By.observed(TaskState.NEW), By.observed(TaskState.PENDING))));
    }

    private void addServicesOfTasks(View view, By tasks) {
        view.find(Table.TASKS, tasks).stream().map(Task::getServiceId).filter(id -> !id.isEmpty())
                .forEach(services::add);
    }

    List<Task> tasks(View view) {
        return services.stream().flatMap(id -> view.find(Table.TASKS, By.service(id)).stream()).toList();
    }

    /** The orchestrator takes over the services of this scope only, and checks no node before that node changes. */
    Reconciler orchestrator(Reconciler orchestrator) {
        return new Narrowed(orchestrator, view -> new Listing<>(view, Table.NODES, List::of), this::narrow, true);
    }

    private View narrow(View view) {
        View withTasks = new Listing<>(view, Table.TASKS, () -> tasks(view));
        return new Listing<>(withTasks, Table.SERVICES,
                () -> services.stream().flatMap(id -> Stream.ofNullable(view.get(Table.SERVICES, id))).toList());
    }

    /** The allocator reads only the tasks that have or need addresses. Its timer is off: it would retry a failure for ever. */
    Reconciler allocator(Reconciler allocator) {
        UnaryOperator<View> withAddresses = view -> new Listing<>(view, Table.TASKS,
                () -> view.find(Table.TASKS, By.ALL).stream()
                        .filter(task -> task.getNetworksCount() > 0 || task.getStatus().getState() == TaskState.NEW)
                        .toList());
        return new Narrowed(allocator, withAddresses, UnaryOperator.identity(), false);
    }

    /** A view with another list of all objects of one table. */
    private record Listing<L extends Message>(View view, Table<L> listed, Supplier<List<L>> all) implements View {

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
            return table.equals(listed) && by instanceof By.All
                    ? all.get().stream().map(table.type()::cast).toList()
                    : view.find(table, by);
        }

        @Override
        public int count(Table<?> table) {
            return view.count(table);
        }
    }

    /** A reconciler that gets other views for its start and for its decisions. */
    private record Narrowed(Reconciler reconciler, UnaryOperator<View> atStart, UnaryOperator<View> later,
            boolean hasTimer)
            implements Reconciler {

        @Override
        public Set<Table<?>> tables() {
            return reconciler.tables();
        }

        @Override
        public void start(View view, Instant now) {
            reconciler.start(atStart.apply(view), now);
        }

        @Override
        public void commit(Commit commit, Instant now) {
            reconciler.commit(commit, now);
        }

        @Override
        public Result decide(View view, Instant now) {
            return reconciler.decide(later.apply(view), now);
        }

        @Override
        public void written(View view, Instant now) {
            reconciler.written(view, now);
        }

        @Override
        public @Nullable Instant deadline() {
            return hasTimer ? reconciler.deadline() : null;
        }
    }
}
