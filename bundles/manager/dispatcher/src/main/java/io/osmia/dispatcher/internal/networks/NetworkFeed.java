package io.osmia.dispatcher.internal.networks;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import io.grpc.Status;
import io.osmia.availability.RoleHolders;
import io.osmia.availability.TaskConditions;
import io.osmia.dispatcher.internal.Sink;
import io.osmia.dispatcher.internal.networks.NetworkFacts.Key;
import io.osmia.settings.ExclusiveRoles;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.Underlay;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.volumerecords.PinnedTasks;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Sends each node the changes of the networks in which it has an address, and of no others. All methods run on the
 * thread of its loop.
 */
public final class NetworkFeed implements Reactor {

    static final Status STOPPED = Status.ABORTED.withDescription("this manager is no longer the leader");
    private static final Status REPLACED = Status.ABORTED.withDescription("the node has called again");

    private final NetworkFacts facts;
    private final Map<String, NodeFeed> nodeFeeds = new LinkedHashMap<>();
    private final Withdrawals withdrawals = new Withdrawals(nodeFeeds);
    /** By the id of a task with local data on a DOWN node, whether it leaves. Other objects decide that too (rule 3.13.6). */
    private final Map<String, Boolean> onDownNodes = new LinkedHashMap<>();
    /** Ids of the services with roles whose tasks have changed since the last tick. */
    private final Set<String> withChangedClaims = new TreeSet<>();
    private long reviewedVersion;
    private View view;

    public NetworkFeed(NetworkFacts facts, View view) {
        this.facts = facts;
        this.view = view;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NETWORKS, Table.NODES, Table.SERVICES, Table.TASKS, Table.RESOURCES, Table.CLUSTERS);
    }

    @Override
    public void start(View from, Instant now) {
        view = from;
        onDownNodes.clear();
        view.find(Table.NODES, By.ALL).stream().filter(NetworkFacts::isDown)
                .forEach(node -> view.find(Table.TASKS, By.node(node.getId())).forEach(this::changed));
        nodeFeeds.forEach((node, nodeFeed) -> nodeFeed.restart(view, networks(node)));
    }

    private Set<String> networks(String nodeId) {
        return NetworkFacts.networks(view.get(Table.NODES, nodeId));
    }

    /**
     * Resends everything after a change of the managers, since the VXLAN destination of their tasks is their address.
     */
    void managersChanged() {
        nodeFeeds.forEach((node, nodeFeed) -> nodeFeed.restart(view, networks(node)));
    }

    public void follow(String nodeId, Sink<NetworkNews> sink) {
        NodeFeed nodeFeed = new NodeFeed(nodeId, sink, facts);
        nodeFeed.restart(view, networks(nodeId));
        NodeFeed former = nodeFeeds.put(nodeId, nodeFeed);
        if (former != null) {
            former.sink().end(REPLACED);
        }
    }

    void gone(Sink<NetworkNews> sink) {
        nodeFeeds.values().removeIf(nodeFeed -> nodeFeed.sink() == sink);
    }

    void confirm(String nodeId, long version) {
        NodeFeed nodeFeed = nodeFeeds.get(nodeId);
        if (nodeFeed != null) {
            nodeFeed.confirm(version);
        }
    }

    Withdrawals withdrawals() {
        return withdrawals;
    }

    /** Ends all calls. No node may call {@link #follow} afterwards. */
    void stop() {
        nodeFeeds.values().forEach(nodeFeed -> nodeFeed.sink().end(STOPPED));
        nodeFeeds.clear();
        withdrawals.stop();
    }

    @Override
    public void commit(Commit commit, Instant now) {
        View before = view;
        view = commit.after();
        if (commit.changes().stream().anyMatch(change -> change.object() instanceof Node)
                && (Underlay.of(before) == Underlay.WIREGUARD) != (Underlay.of(view) == Underlay.WIREGUARD)) {
            start(view, now);
        }
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Network network -> changed(new Key(network.getId(), Table.NETWORKS, network.getId()));
                case Task task -> changed(task);
                case Service service -> {
                    Set<String> networks = new TreeSet<>(NetworkFacts.networks(service));
                    if (change.former() instanceof Service former) {
                        networks.addAll(NetworkFacts.networks(former));
                        specChanged(former, service);
                        if (!ExclusiveRoles.of(former.getSpec()).equals(ExclusiveRoles.of(service.getSpec()))) {
                            rolesChanged(service.getId());
                        }
                    }
                    changed(networks, change);
                    if (StagingLabels.isBlueGreen(service.getSpec()) || (change.former() instanceof Service former
                            && StagingLabels.isBlueGreen(former.getSpec()))) {
                        networks.forEach(network -> changed(Key.preview(network, service.getId())));
                    }
                }
                case Cluster cluster when change.former() instanceof Cluster former
                        && !former.getSpec().getAnnotations().equals(cluster.getSpec().getAnnotations()) ->
                    start(view, now);
                case Resource resource when resource.getKind().equals(Teams.KIND) -> start(view, now);
                case Resource resource -> {
                    STAGED_UPDATE.key(resource).ifPresent(this::rolesChanged);
                    SlotNames.serviceOf(view, resource).ifPresent(this::slotsChanged);
                }
                case Node node -> node(node, change.former() instanceof Node former ? former : null, change);
                default -> {
                }
            }
        }
    }

    /** Queues all tasks of the service at once, so that each node moves the traffic in one step. */
    private void rolesChanged(String serviceId) {
        view.find(Table.TASKS, By.service(serviceId)).forEach(this::changed);
    }

    /** Queues the tasks whose ports or names differ from those of their service in another way than before (rule 5.18). */
    private void specChanged(Service former, Service service) {
        if (!OutdatedTraffic.mayDiffer(former, service)) {
            return;
        }
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            for (String network : NetworkFacts.networks(task)) {
                if (!OutdatedTraffic.of(view, former, task, network)
                        .equals(OutdatedTraffic.of(view, service, task, network))) {
                    changed(new Key(network, Table.TASKS, task.getId()));
                }
            }
        }
    }

    private void slotsChanged(Service service) {
        NetworkFacts.networks(service).forEach(network -> changed(new Key(network, Table.SERVICES, service.getId())));
    }

    private void reviewDownNodes() {
        for (String id : List.copyOf(onDownNodes.keySet())) {
            if (!(view.get(Table.TASKS, id) instanceof Task task) || !PinnedTasks.isCandidate(view, task)) {
                onDownNodes.remove(id);
            } else if (TaskConditions.of(view, task).yieldsName() != onDownNodes.getOrDefault(id, false)) {
                changed(task);
            }
        }
        reviewedVersion = view.version();
    }

    private void changed(Task task) {
        if (PinnedTasks.isCandidate(view, task)) {
            onDownNodes.put(task.getId(), TaskConditions.of(view, task).yieldsName());
        }
        if (task.getNetworksCount() > 0 && !ProbeLabels.roles(task.getSpec()).isEmpty()) {
            withChangedClaims.add(task.getServiceId());
        }
        queue(task);
    }

    private void queue(Task task) {
        NetworkFacts.networks(task).forEach(network -> changed(new Key(network, Table.TASKS, task.getId())));
    }

    /** A role leaves one task in the message in which it reaches another. */
    private void reviewClaims() {
        for (String serviceId : withChangedClaims) {
            view.find(Table.TASKS, By.service(serviceId)).stream()
                    .filter(task -> RoleHolders.dependsOnOthers(view, task))
                    .forEach(this::queue);
        }
        withChangedClaims.clear();
    }

    private void node(Node node, @Nullable Node former, Change<?> change) {
        if (former != null && NetworkFacts.isDown(former) != NetworkFacts.isDown(node)) {
            view.find(Table.TASKS, By.node(node.getId())).forEach(this::changed);
        }
        if (former != null && change.kind() == Change.Kind.UPDATE && NetworkFacts.samePeer(former, node)) {
            return;
        }
        Set<String> networks = new TreeSet<>(NetworkFacts.networks(node));
        networks.addAll(NetworkFacts.networks(former));
        changed(networks, change);
        NodeFeed nodeFeed = nodeFeeds.get(node.getId());
        if (nodeFeed != null) {
            nodeFeed.enter(view, networks(node.getId()));
        }
    }

    private void changed(Set<String> networks, Change<?> change) {
        networks.forEach(network -> changed(new Key(network, change.table(), change.id())));
    }

    private void changed(Key key) {
        nodeFeeds.values().forEach(nodeFeed -> nodeFeed.changed(key));
    }

    @Override
    public void tick(Instant now) {
        if (view.version() != reviewedVersion) {
            reviewDownNodes();
        }
        reviewClaims();
        withdrawals.answer(view);
        nodeFeeds.values().forEach(nodeFeed -> nodeFeed.flush(view));
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }
}
