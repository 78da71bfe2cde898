package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import io.osmia.raft.RaftConfig.Addresses;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.node.RaftNode;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.MembershipException;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.core.ConditionFactory;

/** Several raft nodes in this process, on loopback, each with its own certificate. */
final class TestCluster implements AutoCloseable {

    static final Duration SOON = Duration.ofSeconds(20);

    /** Time limit for an election or a membership change; the change alone may take 25 s. */
    static final Duration PATIENT = Duration.ofSeconds(60);

    private static final Duration CLOSED = Duration.ofMinutes(2);
    static final String CLUSTER = "cluster1";

    /** A running manager. */
    static final class Node {

        final String name;
        final RaftNode raft;
        final AtomicLong term = new AtomicLong();

        Node(String name, RaftNode raft) {
            this.name = name;
            this.raft = raft;
            raft.onLeadership(now -> term.set(now.orElse(0)));
        }

        boolean leads() {
            return term.get() != 0;
        }

        <R> R update(Function<Tx, R> body) {
            return raft.update(term.get(), body);
        }

        /** Creates a node object unless it exists. */
        void create(String id) {
            update(Fixture.creatingOnce(Fixture.node(id)));
        }

        boolean has(String id) {
            return raft.view().get(Table.NODES, id) != null;
        }

        List<Long> memberIds() {
            return raft.members().stream().map(Member::raftId).toList();
        }
    }

    final TestCa ca = new TestCa(CLUSTER);
    final Map<String, Node> nodes = new ConcurrentSkipListMap<>();
    final Set<String> removed = ConcurrentHashMap.newKeySet();
    final AtomicInteger refusals = new AtomicInteger();
    private final Set<String> cut = ConcurrentHashMap.newKeySet();
    private final Path directory;
    private final RaftLimits limits;

    TestCluster(Path directory, RaftLimits limits) {
        this.directory = directory;
        this.limits = limits;
    }

    static long raftId(String name) {
        return 0x1000L + name.charAt(name.length() - 1);
    }

    RaftConfig config(String name, Start start) throws Exception {
        return config(name, start, "127.0.0.1:0");
    }

    private RaftConfig config(String name, Start start, String raftAddress) throws Exception {
        return Configs.member(
                directory.resolve(name),
                new RaftIdentity(CLUSTER, raftId(name), name),
                start,
                new Addresses(api(name), raftAddress, ""),
                () -> Instant.EPOCH,
                limits,
                ca.manager(name),
                null,
                (node, certificate) -> refusal(name, node));
    }

    private Optional<String> refusal(String asked, String asking) {
        if (removed.contains(asking) || cut.contains(asking) || cut.contains(asked)) {
            refusals.incrementAndGet();
            return Optional.of("was removed from the cluster");
        }
        return Optional.empty();
    }

    Node open(String name, Start start) throws Exception {
        return open(config(name, start));
    }

    /** Restarts a member at its former raft address, so that the leader keeps its sender for it. */
    void reopen(String name, String raftAddress) throws Exception {
        open(config(name, Start.RECOVER, raftAddress));
    }

    Node open(RaftConfig config) {
        String name = config.identity().nodeId();
        Node node = new Node(name, RaftNode.open(config));
        nodes.put(name, node);
        return node;
    }

    /** The first manager founds the cluster, and the others join it. */
    void form(String... names) throws Exception {
        open(names[0], Start.FOUND);
        leader();
        for (int i = 1; i < names.length; i++) {
            join(names[i]);
        }
    }

    Node join(String name) throws Exception {
        Node joining = open(name, Start.JOIN);
        add(joining);
        soon().until(joining.raft::joined);
        return joining;
    }

    void add(Node joining) {
        asLeader(leader -> leader.raft.add(member(joining)));
    }

    void remove(String name) {
        asLeader(leader -> {
            if (leader.memberIds().contains(raftId(name))) {
                leader.raft.remove(raftId(name));
            }
        });
    }

    /** Moves leadership to this member. */
    void leadBy(String name) {
        soon().atMost(PATIENT).until(() -> {
            asLeader(leader -> leader.raft.transferLeadership(id(name)));
            return node(name).leads();
        });
    }

    static Member member(Node node) {
        return member(node.name, node.raft.raftAddress());
    }

    static Member member(String name, String raftAddress) {
        return new Member(raftId(name), name, api(name), raftAddress, false, true);
    }

    static String api(String name) {
        return "127.0.0.1:" + (4000 + name.charAt(name.length() - 1));
    }

    Node node(String name) {
        return nodes.get(name);
    }

    /** Waits until a member leads. */
    Node leader() {
        Optional<Node> now = leads(nodes.values());
        return now.orElseGet(() -> soon().until(() -> leads(nodes.values()), Optional::isPresent).orElseThrow());
    }

    private static Optional<Node> leads(Collection<Node> some) {
        return some.stream().filter(Node::leads).findFirst();
    }

    /**
     * Makes a change through the leader. Like a client, it retries after a retryable error, possibly through a new
     * leader, so a change with an unknown outcome is made twice.
     */
    void asLeader(Consumer<Node> change) {
        asLeaderOf(nodes.values(), change);
    }

    /** Like {@link #asLeader}, but only through the given members; other members may still believe that they lead. */
    static void asLeaderOf(Collection<Node> some, Consumer<Node> change) {
        soon().atMost(PATIENT).ignoreExceptionsMatching(TestCluster::passes).until(() -> {
            Optional<Node> leader = leads(some);
            leader.ifPresent(change);
            return leader.isPresent();
        });
    }

    private static boolean passes(Throwable refusal) {
        return switch (refusal) {
            case StoreException e -> e.reason().passes();
            case MembershipException e -> e.reason() != MembershipException.Reason.UNKNOWN_MEMBER;
            default -> false;
        };
    }

    /** A wait that fails after 20 s. */
    static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).atMost(SOON);
    }

    /** Restarts a stopped member. The member gets a new raft port if its former port is taken. */
    Node restart(String name) throws Exception {
        Node node = open(name, Start.RECOVER);
        if (nodes.size() > 1) {
            add(node);
        }
        return node;
    }

    /** Restarts several stopped members together, so that they can elect a leader. */
    void restartAll(String... names) throws Exception {
        for (String name : names) {
            open(name, Start.RECOVER);
        }
        for (String name : names) {
            add(node(name));
        }
    }

    Node follower() {
        Node leader = leader();
        return nodes.values().stream().filter(n -> n != leader).findFirst().orElseThrow();
    }

    /** Creates a node object through the leader. */
    void create(String id) {
        asLeader(leader -> leader.create(id));
    }

    void create(io.osmia.wire.swarmkit.Node node) {
        asLeader(leader -> leader.update(Fixture.creatingOnce(node)));
    }

    /** Cuts a member off from all other members, in both directions. */
    void cut(String name) {
        cut.add(name);
        List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote")
                .forEach(call -> CodeInjectionForTesting.put(call, this::refuseWhenCut));
    }

    private boolean refuseWhenCut(Object to, Object from, Object... arguments) {
        if (Stream.of(to, from).anyMatch(id -> cut.contains(String.valueOf(id).replaceAll(".*\\.", "")))) {
            throw new IllegalStateException("cut off");
        }
        return false;
    }

    void heal() {
        cut.clear();
    }

    void stop(String name) {
        Node node = nodes.remove(name);
        assertThat(node).as(name).isNotNull();
        node.raft.close();
    }

    void awaitEverywhere(String id) {
        awaitOn(nodes.values(), id);
    }

    void awaitOn(Collection<Node> all, String id) {
        soon().untilAsserted(() -> assertThat(all).allMatch(n -> n.has(id), "has " + id));
    }

    void awaitMembers(String... names) {
        List<Long> expected =
                Arrays.stream(names).map(TestCluster::raftId).sorted().toList();
        soon()
                .untilAsserted(() -> assertThat(nodes.values())
                        .allSatisfy(n -> assertThat(n.memberIds()).as(n.name).isEqualTo(expected)));
    }

    static OptionalLong id(String name) {
        return OptionalLong.of(raftId(name));
    }

    /** Closes all members at once, so that no member transfers leadership to a member that is closing too. */
    @Override
    public void close() {
        nodes.values().stream()
                .map(n -> Thread.ofVirtual().start(n.raft::close))
                .toList()
                .forEach(TestCluster::join);
        nodes.clear();
    }

    private static void join(Thread thread) {
        try {
            assertThat(thread.join(CLOSED)).as("a node is closed").isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
