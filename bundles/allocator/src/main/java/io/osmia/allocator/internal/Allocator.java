package io.osmia.allocator.internal;

import io.osmia.allocator.internal.AllocationEdits.Explain;
import io.osmia.allocator.internal.AllocationEdits.GiveNetwork;
import io.osmia.allocator.internal.AllocationEdits.GiveNode;
import io.osmia.allocator.internal.AllocationEdits.GiveService;
import io.osmia.allocator.internal.AllocationEdits.GiveTask;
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
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives networks, services, tasks and nodes what the cluster has only once: subnets, addresses, ports. A new task that has all it
 * needs is handed to the scheduler: NEW becomes PENDING (rules 2.3, 5.1, 5.2).
 */
public final class Allocator implements Reconciler {

    /** After so long what failed is tried again (rule 5.1.4). */
    static final Duration RETRY = Duration.ofMinutes(5);

    private final Ledger ledger = new Ledger(this::isMember);
    private final Pending<Network> networks =
            new Pending<>(Table.NETWORKS, ledger::learn, network -> NetworkPlan.subnet(network).isEmpty());
    private final Pending<Service> services =
            new Pending<>(Table.SERVICES, ledger::learn, service -> !ServiceEndpoints.allocated(service, ledger));
    private final Pending<Task> tasks =
            new Pending<>(Table.TASKS, ledger::learn, task -> task.getStatus().getState() == TaskState.NEW);
    private final Pending<Node> nodes =
            new Pending<>(Table.NODES, ledger::learn, node -> !Attachments.complete(node, ledger));
    private final List<Pending<?>> all = List.of(networks, services, tasks, nodes);

    /** The network of published ports, as services and nodes were told of it. */
    private Optional<String> ingress = Optional.empty();

    private @Nullable Instant retryAt;

    /** The state that the ledger learns from. */
    private @Nullable View current;

    private boolean isMember(String nodeId) {
        return current == null || current.get(Table.NODES, nodeId) != null;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NETWORKS, Table.SERVICES, Table.TASKS, Table.NODES, Table.CLUSTERS);
    }

    @Override
    public void start(View view, Instant now) {
        ledger.clear();
        ingress = Optional.empty();
        all.forEach(pending -> pending.start(view));
        retryAt = null;
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            all.forEach(pending -> pending.touched(change));
            if (change.table() == Table.CLUSTERS) {
                networks.retry(); // the address pools may have changed
            } else if (change.table() == Table.NODES && commit.after().get(Table.NODES, change.id()) == null) {
                commit.after().find(Table.TASKS, By.node(change.id())).forEach(task -> tasks.touched(task.getId()));
            }
        }
    }

    /** Networks come first, then the services in them, then their tasks: each needs what the one before has. */
    @Override
    public Result decide(View view, Instant now) {
        learn(view);
        if (ledger.wasGivenBack() || (retryAt != null && !now.isBefore(retryAt))) {
            all.forEach(Pending::retry);
            retryAt = null;
        }
        List<Edit> edits = networks.give(view, network -> NetworkPlan.give(view, network, ledger), GiveNetwork::new);
        if (edits.isEmpty()) {
            edits = services.give(view, service -> ServiceEndpoints.give(service, ledger), GiveService::new);
        }
        boolean more = !edits.isEmpty();
        if (!more) {
            edits.addAll(tasks.give(view, task -> Attachments.give(view, task, ledger), GiveTask::new));
            edits.addAll(nodes.give(view, node -> Attachments.give(view, node, ledger), GiveNode::new));
            explain(view, edits);
        }
        if (retryAt == null && all.stream().anyMatch(Pending::waits)) {
            retryAt = now.plus(RETRY);
        }
        return more ? new Result(edits, true) : Result.of(edits);
    }

    private void learn(View view) {
        current = view;
        networks.learn(view);
        if (!ledger.ingress().equals(ingress)) {
            ingress = ledger.ingress();
            services.touchAll(view);
            nodes.touchAll(view);
        }
        services.learn(view);
        tasks.learn(view);
        ledger.nodes().takeChanged().forEach(nodes::touched);
        nodes.learn(view);
    }

    private void explain(View view, List<Edit> edits) {
        tasks.news().forEach((id, why) -> {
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

    /** Why the first network of the task that has no subnet waits for one. */
    private String networkReason(@Nullable Task task) {
        return Stream.ofNullable(task)
                .flatMap(known -> known.getSpec().getNetworksList().stream())
                .flatMap(network -> networks.reason(network.getTarget()).stream())
                .findFirst()
                .map(reason -> ": " + reason)
                .orElse("");
    }

    /** What the store did not take is tried again later; an object that was changed meanwhile is looked at by its commit. */
    @Override
    public void written(View view, Instant now) {
        all.forEach(pending -> pending.written(view));
    }

    @Override
    public @Nullable Instant deadline() {
        return retryAt;
    }
}
