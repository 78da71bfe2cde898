package io.osmia.allocator.internal;

import io.osmia.allocator.internal.AllocationEdits.Explain;
import io.osmia.allocator.internal.AllocationEdits.GiveNetwork;
import io.osmia.allocator.internal.AllocationEdits.GiveNode;
import io.osmia.allocator.internal.AllocationEdits.GiveService;
import io.osmia.allocator.internal.AllocationEdits.GiveTask;
import io.osmia.model.AddressWait;
import io.osmia.roles.PoolUsage;
import io.osmia.settings.Dependencies;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns subnets, addresses and ports to networks, services, tasks and nodes. A NEW task that has all its addresses
 * becomes PENDING, for the scheduler (rules 2.3, 5.1, 5.2).
 */
public final class Allocator implements Reconciler {

    /** Time until a failed allocation is retried (rule 5.1.4). */
    static final Duration RETRY = Duration.ofMinutes(5);

    private final AllocationIndex index = new AllocationIndex(this::isMember);
    private final AllocationQueue<Network> networks =
            new AllocationQueue<>(Table.NETWORKS, index::learn, network -> NetworkAllocation.subnet(network).isEmpty());
    private final AllocationQueue<Service> services =
            new AllocationQueue<>(Table.SERVICES, index::learn, this::needsEndpoint);
    private final AllocationQueue<Task> tasks =
            new AllocationQueue<>(Table.TASKS, index::learn, this::needsAddresses);
    private final AllocationQueue<Node> nodes =
            new AllocationQueue<>(Table.NODES, index::learn, node -> !AddressAllocation.complete(node, index));
    private final List<AllocationQueue<?>> all = List.of(networks, services, tasks, nodes);

    /** Id of the ingress network at the last check of services and nodes; a change makes all of them need a check. */
    private Optional<String> ingress = Optional.empty();

    private @Nullable Instant retryAt;

    /** The view from which the index is being updated. */
    private @Nullable View current;

    PoolUsage.Pools usage(View view) {
        return index.usage(view.count(Table.NODES));
    }

    private boolean needsEndpoint(Service service) {
        return !ServiceEndpoints.allocated(Objects.requireNonNull(current), service, index);
    }

    private boolean needsAddresses(Task task) {
        if (AddressWait.is(task)) {
            return current != null && AddressHandover.isDue(current, task);
        }
        return AllocationEdits.awaitsAddresses(task) && !Dependencies.isHeld(task);
    }

    private boolean isMember(String nodeId) {
        return current == null || current.get(Table.NODES, nodeId) != null;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NETWORKS, Table.SERVICES, Table.TASKS, Table.NODES, Table.CLUSTERS);
    }

    @Override
    public void start(View view, Instant now) {
        index.clear();
        index.slots().start(view);
        ingress = Optional.empty();
        all.forEach(pending -> pending.start(view));
        retryAt = null;
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            all.forEach(pending -> pending.touched(change));
            index.slots().touched(change);
            index.kept().released(change, commit.after()).forEach(services::touched);
            if (change.table() == Table.CLUSTERS) {
                networks.retry(); // the address pools may have changed
            } else if (change.table() == Table.NODES && commit.after().get(Table.NODES, change.id()) == null) {
                commit.after().find(Table.TASKS, By.node(change.id())).forEach(task -> tasks.touched(task.getId()));
            }
        }
    }

    /** Allocates networks, then services, then tasks and nodes, since each kind depends on the one before. */
    @Override
    public Result decide(View view, Instant now) {
        learn(view);
        if (index.wasReleased() || (retryAt != null && !now.isBefore(retryAt))) {
            all.forEach(AllocationQueue::retry);
            retryAt = null;
        }
        List<Edit> edits =
                networks.give(view, network -> NetworkAllocation.give(view, network, index), GiveNetwork::new);
        if (edits.isEmpty()) {
            edits = services.give(view, service -> ServiceEndpoints.give(view, service, index), GiveService::new);
        }
        boolean more = !edits.isEmpty();
        if (!more) {
            edits.addAll(tasks.give(view, task -> AddressAllocation.give(view, task, index), GiveTask::new));
            edits.addAll(nodes.give(view, node -> AddressAllocation.give(view, node, index), GiveNode::new));
            explain(view, edits);
            edits.addAll(index.slots().takeEdits());
        }
        if (retryAt == null && all.stream().anyMatch(AllocationQueue::waits)) {
            retryAt = now.plus(RETRY);
        }
        return more ? new Result(edits, true) : Result.of(edits);
    }

    private void learn(View view) {
        current = view;
        networks.learn(view);
        if (!index.ingress().equals(ingress)) {
            ingress = index.ingress();
            services.touchAll(view);
            nodes.touchAll(view);
        }
        services.learn(view);
        index.slots().review(view).forEach(task -> tasks.touched(task.getId()));
        tasks.learn(view);
        index.nodes().takeChanged().forEach(nodes::touched);
        nodes.learn(view);
    }

    private void explain(View view, List<Edit> edits) {
        tasks.takeNewFailures().forEach((id, why) -> {
            Task task = view.get(Table.TASKS, id);
            String service = task == null ? "" : task.getServiceId();
            String full = services.reason(service)
                    .map(reason -> "service " + service + " waits: " + reason)
                    .orElse(why) + networkReason(task);
            if (task != null && !task.getStatus().getErr().equals(full)) {
                edits.add(new Explain(id, full));
            }
        });
    }

    /** The reason why a network of the task waits for its subnet, as a suffix for a message; empty if none waits. */
    private String networkReason(@Nullable Task task) {
        return Stream.ofNullable(task)
                .flatMap(known -> known.getSpec().getNetworksList().stream())
                .flatMap(network -> networks.reason(network.getTarget()).stream())
                .findFirst()
                .map(reason -> ": " + reason)
                .orElse("");
    }

    /**
     * Schedules a retry for allocations that the store refused. An object that was changed meanwhile is handled by its
     * commit.
     */
    @Override
    public void written(View view, Instant now) {
        all.forEach(pending -> pending.written(view));
    }

    @Override
    public @Nullable Instant deadline() {
        return retryAt;
    }
}
