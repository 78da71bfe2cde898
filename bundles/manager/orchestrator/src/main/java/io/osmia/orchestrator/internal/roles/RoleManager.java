package io.osmia.orchestrator.internal.roles;

import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the role of each node to its desired role (rule 8.7). It handles changed nodes at once, and retries refused
 * changes every 5 s. Changes of the raft group are requested asynchronously, one at a time for each member;
 * {@link #answered} gets the result.
 */
final class RoleManager implements Reactor {

    private static final Logger LOG = LoggerFactory.getLogger(RoleManager.class);
    static final Duration RETRY = Duration.ofSeconds(5);

    private record Assignment(String nodeId, NodeRole role) {}

    private final Store store;
    private final long term;
    private final Membership membership;
    private final RoleRules rules;
    private final Consumer<MemberRequest> group;

    /** Nodes to reconcile now. */
    private final SortedSet<String> touched = new TreeSet<>();
    /** Nodes to reconcile at the next retry. */
    private final SortedSet<String> waiting = new TreeSet<>();
    private @Nullable Instant retryAt;
    /** Members whose change is under way, by raft id. */
    private final Set<Long> asked = new HashSet<>();
    /** Removed members, which the membership list may still show. Raft ids are never used again. */
    private final Set<Long> evicted = new HashSet<>();
    /** By node: the last reason why its change was refused, to log it only once. */
    private final SortedMap<String, String> refusals = new TreeMap<>();

    /**
     * @param self node id of this manager
     * @param group takes requests; must not block
     */
    RoleManager(Store store, long term, Membership membership, String self, Consumer<MemberRequest> group) {
        this.store = store;
        this.term = term;
        this.membership = membership;
        this.rules = new RoleRules(self);
        this.group = group;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES);
    }

    @Override
    public void start(View view, Instant now) {
        touched.clear();
        waiting.clear();
        retryAt = null;
        view.find(Table.NODES, By.ALL).forEach(node -> touched.add(node.getId()));
        membersChanged();
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Node node && concerns(change, node)) {
                touched.add(node.getId());
            }
        }
    }

    /** Whether the change concerns the node's role; most changes of nodes do not. */
    private static boolean concerns(Change<?> change, Node node) {
        return change.kind() == Change.Kind.REMOVE
                || !(change.former() instanceof Node former)
                || former.getRole() != node.getRole()
                || former.getSpec().getDesiredRole() != node.getSpec().getDesiredRole();
    }

    /** Reconciles all current members after a change of the raft group. */
    void membersChanged() {
        membership.members().forEach(member -> touched.add(member.nodeId()));
    }

    @Override
    public void tick(Instant now) {
        if (retryAt != null && !now.isBefore(retryAt)) {
            retryAt = null;
            touched.addAll(waiting);
            waiting.clear();
        }
        if (!touched.isEmpty()) {
            reconcile(store.view());
        }
        if (waiting.isEmpty()) {
            retryAt = null;
        } else if (retryAt == null) {
            retryAt = now.plus(RETRY);
        }
    }

    private void reconcile(View view) {
        SortedMap<String, List<Member>> members = membersByNode();
        List<Assignment> assignments = new ArrayList<>();
        for (String id : List.copyOf(touched)) {
            waiting.remove(id);
            switch (rules.next(view.get(Table.NODES, id), members.getOrDefault(id, List.of()))) {
                case RoleStep.Rest() -> refusals.remove(id);
                case RoleStep.Assign(var role) -> assignments.add(new Assignment(id, role));
                case RoleStep.Leave(var request) -> ask(request);
            }
        }
        assign(assignments);
        touched.clear();
    }

    private SortedMap<String, List<Member>> membersByNode() {
        SortedMap<String, List<Member>> byNode = new TreeMap<>();
        membership.members().stream()
                .filter(member -> !evicted.contains(member.raftId()))
                .forEach(member -> byNode.computeIfAbsent(member.nodeId(), id -> new ArrayList<>())
                        .add(member));
        return byNode;
    }

    private void ask(MemberRequest request) {
        if (asked.add(request.raftId())) {
            group.accept(request);
        }
    }

    /** Handles the result of a request to change the raft group. */
    void answered(MemberRequest request, Optional<String> refusal) {
        String nodeId = request.nodeId();
        asked.remove(request.raftId());
        if (refusal.isPresent()) {
            if (!refusal.get().equals(refusals.put(nodeId, refusal.get()))) {
                LOG.warn("node {} cannot leave the managers yet; retrying every {} s: {}", nodeId,
                        RETRY.toSeconds(), refusal.get());
            }
            waiting.add(nodeId);
            return;
        }
        switch (request) {
            case MemberRequest.Evict(var raftId, var node) -> {
                LOG.info("node {} is no longer a member of the raft group", node);
                evicted.add(raftId);
                touched.add(node);
            }
            // The next leader continues. If this manager still leads at the retry, it repeats the request.
            case MemberRequest.TransferLeadership(var raftId, var node) -> waiting.add(node);
        }
    }

    private void assign(List<Assignment> assignments) {
        if (assignments.isEmpty()) {
            return;
        }
        List<Consumer<Tx>> steps = assignments.stream()
                .<Consumer<Tx>>map(assignment -> tx -> assign(tx, assignment.nodeId(), assignment.role()))
                .toList();
        List<StoreException> refused = store.batch(term, steps);
        for (int i = 0; i < refused.size(); i++) {
            StoreException refusal = refused.get(i);
            if (refusal != null && refusal.reason().passes()) {
                throw refusal;
            }
            if (refusal != null) {
                String nodeId = assignments.get(i).nodeId();
                LOG.error("node {}: its promotion or demotion could not be stored: {}", nodeId, refusal.getMessage());
                waiting.add(nodeId);
            }
        }
    }

    /** Writes the role, unless the desired role has changed meanwhile. */
    private static void assign(Tx tx, String nodeId, NodeRole role) {
        Node node = tx.get(Table.NODES, nodeId);
        if (node != null && node.getSpec().getDesiredRole() == role && node.getRole() != role) {
            tx.update(Table.NODES, node.toBuilder().setRole(role).build());
        }
    }

    @Override
    public @Nullable Instant deadline() {
        return touched.isEmpty() && (waiting.isEmpty() || retryAt != null) ? retryAt : Instant.EPOCH;
    }
}
