package io.osmia.raft.node;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.StateCopy;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.lifecycle.ManagedLog;
import io.osmia.raft.internal.lifecycle.Notifier;
import io.osmia.raft.internal.lifecycle.RatisLifecycle;
import io.osmia.raft.internal.lifecycle.ReadIndexBarrier;
import io.osmia.raft.internal.members.AddressAnnouncer;
import io.osmia.raft.internal.members.GroupChanges;
import io.osmia.raft.internal.members.Members;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.roles.ReadBarrier;
import io.osmia.roles.Readiness;
import io.osmia.roles.Registration;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Subscription;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.Answers;
import io.osmia.store.machine.Batches;
import io.osmia.store.machine.StoreMachine;
import io.osmia.text.HostPort;
import io.osmia.wire.osmia.StateCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This manager's member of the raft group: the replicated store, who the members are, and who leads. Opened and closed by the
 * node, which registers the services.
 */
public final class RaftNode
        implements Store, Membership, MemberChanges, ReadBarrier, Readiness, StateCopy, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /** How long a leader that stops tries to find a successor. */
    private static final long HAND_OVER_MILLIS = 1_000;

    private static final Duration ANNOUNCE_EVERY = Duration.ofSeconds(5);

    private final RaftConfig config;
    private final StoreMachine machine = new StoreMachine();
    private final Notifier notifier = new Notifier();
    private final RatisLifecycle lifecycle;
    private final ManagedLog log;
    private final Members members;
    private final GroupChanges changes;
    private final ReadIndexBarrier barrier;
    private final AddressAnnouncer announcing;
    private final CompletableFuture<String> fatal = new CompletableFuture<>();
    private volatile String address;

    private RaftNode(RaftConfig config) {
        this.config = config;
        this.address = config.addresses().api();
        this.lifecycle = new RatisLifecycle(config, machine, notifier);
        this.log = lifecycle.log();
        this.members = new Members(log, this::self, this::view);
        this.changes = new GroupChanges(log, members::list, this::self);
        this.barrier = new ReadIndexBarrier(log);
        this.announcing = new AddressAnnouncer(this::hasAddressesToStore, () -> changes.add(self()), ANNOUNCE_EVERY);
    }

    /** A manager can lead before its listener is bound, and then does not know its own address yet. A slow join goes first. */
    private boolean hasAddressesToStore() {
        return log.leads() && !log.alone() && !HostPort.parse(address).isWildcard()
                && (!members.announced() || members.hasWildcards()) && catchUps().isEmpty();
    }

    /**
     * Checks the state on disk and opens it. On return the store holds the newest snapshot. The log is applied once
     * there is a leader, which takes a single manager some tens of milliseconds.
     *
     * @throws StateException when the directory is damaged, of another cluster or node, or cannot be opened
     */
    public static RaftNode open(RaftConfig config) {
        RaftNode node = new RaftNode(config);
        try {
            node.lifecycle.start();
            node.notifier.onLeadership(term -> node.announcing.now());
            return node;
        } catch (RuntimeException e) {
            node.announcing.close();
            node.notifier.close(config.limits().closeTimeout());
            node.machine.close();
            throw e;
        }
    }

    /**
     * Tells whether this manager leads. The listener gets the term once this manager leads and has applied everything
     * in the log, and empty when it no longer leads. Each term is greater than any before, and empty comes between two.
     * The listener is called at once, then at each change, always on the same thread.
     *
     * @return unregisters the listener when it is closed
     */
    public AutoCloseable onLeadership(Consumer<OptionalLong> listener) {
        return notifier.onLeadership(listener);
    }

    @Override
    public Optional<String> trouble() {
        return Optional.ofNullable(log.trouble());
    }

    /** Whether changes are refused for lack of disk space. May access the disk. */
    public boolean lacksSpace() {
        return log.lacksSpace();
    }

    /**
     * Sets the advertised address of the remote API, after it was bound or has changed.
     *
     * @param address host:port
     */
    public void advertise(String address) {
        log.left(HostPort.parse(this.address).host());
        this.address = address;
        notifier.membership();
        announcing.now();
    }

    /** Replaces the connections to the other members; may take seconds. */
    public void reconnect() {
        if (log.server() instanceof RatisServer server) {
            server.reconnect(log.members());
        }
    }

    /** host:port where other members reach this one's raft port; empty as long as this member has no others, and so no port. */
    public String raftAddress() {
        return log.raftAddress(address);
    }

    /**
     * Whether the newest configuration that this member knows lists this member with its present addresses. Until then
     * a new member has to ask the leader to add it (Managers.Join), and a member whose addresses have changed has to do
     * the same.
     */
    public boolean joined() {
        return log.alone() || members.announced();
    }

    /**
     * The listener is told once, when this member was in the committed configuration and no longer is (rule 8.4.7); on the
     * thread of {@link #onLeadership}.
     */
    public Registration onRemoved(Runnable listener) {
        return notifier.onRemoved(listener);
    }

    /**
     * Calls the listener once, on a thread of its own, with the reason why this node must stop: its state differs from
     * that of the majority. The node must not serve any more, nor be restarted from the same directory.
     */
    public Registration onFatal(Consumer<String> listener) {
        fatal.thenAccept(listener);
        return () -> {};
    }

    @Override
    public long term() {
        RatisServer server = log.server();
        try {
            return server == null ? 0 : server.term();
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public boolean seals() {
        return config.logKeys() != null && config.seal();
    }

    @Override
    public long appliedIndex() {
        return log.progress().index();
    }

    @Override
    public List<StateCheck> checks() {
        return log.checks().compared();
    }

    @Override
    public Registration onCheck(Consumer<Compared> listener) {
        return log.checks().onCheck(listener);
    }

    @Override
    public void problem(String why) {
        log.problem(why);
    }

    @Override
    public void diverged(String why) {
        LOG.error("raft: {}", why);
        log.problem(why);
        Thread.ofVirtual().name("raft-diverged").start(() -> fatal.complete(why));
    }

    @Override
    public View view() {
        return machine.committed();
    }

    @Override
    public Subscription subscribe(String name, int capacity) {
        return machine.subscribe(name, capacity);
    }

    @Override
    public <R> CompletableFuture<R> submit(long term, Function<Tx, R> body) {
        return log.proposer().submit(term, body, Thread::startVirtualThread);
    }

    @Override
    public <R> R update(long term, Function<Tx, R> body) {
        return Answers.await(submitAndWait(term, body));
    }

    /**
     * Submits for a caller that only waits for the result, so the thread that commits may complete the future directly.
     */
    private <R> CompletableFuture<R> submitAndWait(long term, Function<Tx, R> body) {
        return log.proposer().submit(term, body, Runnable::run);
    }

    @Override
    public List<@Nullable StoreException> batch(long term, List<Consumer<Tx>> steps) {
        return Batches.run(steps, body -> submitAndWait(term, body));
    }

    @Override
    public List<Member> members() {
        return members.list();
    }

    @Override
    public List<Member> unreached() {
        return members.unreached();
    }

    @Override
    public boolean isLeaderStalled() {
        return log.server() instanceof RatisServer server && server.isLeaderStalled();
    }

    @Override
    public Optional<String> logFailure() {
        return log.failure();
    }

    @Override
    public Map<String, CatchUp> catchUps() {
        return log.server() instanceof RatisServer server ? server.catchUps() : Map.of();
    }

    private Member self() {
        return new Member(
                config.identity().raftId(),
                config.identity().nodeId(),
                address,
                raftAddress(),
                log.leads(),
                true);
    }

    @Override
    public Registration onChange(Runnable listener) {
        return notifier.onMembership(listener);
    }

    @Override
    public void add(Member newcomer) {
        changes.add(newcomer);
    }

    @Override
    public void remove(long raftId) {
        changes.remove(raftId);
    }

    @Override
    public Optional<QuorumLoss> objection(long raftId) {
        return changes.objection(raftId);
    }

    @Override
    public void transferLeadership(OptionalLong raftId) {
        changes.transferLeadership(raftId);
    }

    @Override
    public CompletableFuture<Void> linearizable() {
        return barrier.linearizable();
    }

    @Override
    public CompletableFuture<Void> reached(long version) {
        return barrier.reached(version);
    }

    /**
     * Closes the log within a bounded time; a leader hands leadership over first. All acknowledged writes are on disk.
     */
    @Override
    public void close() {
        changes.handOver(HAND_OVER_MILLIS);
        announcing.close();
        lifecycle.close();
        notifier.close(config.limits().closeTimeout());
        machine.close();
    }
}
