package io.osmia.monitoring.internal;

import com.google.protobuf.Message;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.roles.Membership;
import io.osmia.store.Change;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;

/** An {@link Overview} over a store without replication. */
abstract class OverviewFixture {

    static final long TERM = 1;
    static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);

    final LocalStore store = new LocalStore(() -> NOW);
    private final Subscription commits = store.subscribe("test", 10_000);
    private final Overview overview = overview(commits.start());
    final SortedMap<Long, List<Change<?>>> history = new TreeMap<>();
    private final List<Feed<Overview.Round, ?>> feeds = new ArrayList<>();
    Instant now = NOW;
    Map<String, List<Concern>> reported = Map.of();
    List<Membership.Member> members = List.of(member("a", true, true));

    OverviewFixture() {
        store.requireTerm(TERM);
    }

    @AfterEach
    void close() {
        store.close();
    }

    static Overview overview(View view) {
        return new Overview("a", new DirtyCheck((_, _) -> true), Duration.ofMinutes(30), view);
    }

    <M> Feed<Overview.Round, M> open(Feed<Overview.Round, M> feed) {
        feeds.add(feed);
        return feed;
    }

    Overview.Round round() throws InterruptedException {
        while (commits.poll(Duration.ZERO) instanceof Subscription.Committed(var commit)) {
            history.put(commit.version(), commit.changes());
            overview.apply(commit, NOW);
        }
        Overview.Round round = overview.round(members, false, reported, now);
        feeds.forEach(feed -> feed.update(round));
        return round;
    }

    static Membership.Member member(String id, boolean leader, boolean reachable) {
        return new Membership.Member(id.hashCode(), id, "", "", leader, reachable);
    }

    static Annotations named(String name) {
        return Annotations.newBuilder().setName(name).build();
    }

    void node(String id, NodeStatus.State state) {
        Node.Builder node = Node.newBuilder().setId(id);
        node.getStatusBuilder().setState(state);
        node.getDescriptionBuilder().setHostname("host-" + id);
        put(Table.NODES, node.build());
    }

    private static TaskSpec spec(String image) {
        TaskSpec.Builder spec = TaskSpec.newBuilder();
        spec.getContainerBuilder().setImage(image);
        spec.getResourcesBuilder().getReservationsBuilder().setMemoryBytes(100);
        return spec.build();
    }

    void service(String id, int replicas, String image, UpdateStatus.UpdateState update) {
        Service.Builder service = Service.newBuilder().setId(id);
        service.getSpecBuilder().setAnnotations(named(id)).setTask(spec(image)).getReplicatedBuilder()
                .setReplicas(replicas);
        service.getUpdateStatusBuilder().setState(update);
        put(Table.SERVICES, service.build());
    }

    void task(String id, String service, int slot, String node, TaskState state, String err, boolean wanted) {
        put(Table.TASKS,
                Task.newBuilder().setId(id).setServiceId(service).setServiceAnnotations(named(service)).setSlot(slot)
                        .setNodeId(node).setSpec(spec("one"))
                        .setDesiredState(wanted ? TaskState.RUNNING : TaskState.SHUTDOWN)
                        .setStatus(TaskStatus.newBuilder().setState(state).setErr(err))
                        .build());
    }

    @SuppressWarnings("unchecked") // the builder of a T builds a T
    <T extends Message> void put(Table<T> table, T object) {
        var meta = object.getDescriptorForType().findFieldByName("meta");
        store.update(TERM, tx -> tx.get(table, table.id(object)) instanceof Message stored
                ? tx.update(table, (T) object.toBuilder().setField(meta, stored.getField(meta)).build())
                : tx.create(table, object));
    }

    void remove(Table<?> table, String id) {
        if (store.view().get(table, id) != null) {
            store.update(TERM, tx -> {
                tx.delete(table, id);
                return id;
            });
        }
    }
}
