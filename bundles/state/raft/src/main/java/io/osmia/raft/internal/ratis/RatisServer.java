package io.osmia.raft.internal.ratis;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.internal.apply.ReplicatedMachine;
import io.osmia.raft.internal.apply.ReplicatedMachine.OwnEntry;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.GroupIds;
import io.osmia.raft.internal.disk.IdentityFile;
import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.disk.RaftFolder;
import io.osmia.raft.internal.ratis.RaftPort.Transport;
import io.osmia.raft.internal.transport.MemberNetwork;
import io.osmia.raft.internal.transport.Peers;
import io.osmia.raft.internal.transport.TlsTransport;
import io.osmia.raft.internal.write.PendingEntry;
import io.osmia.roles.Membership;
import io.osmia.roles.loops.RunningTime;
import io.osmia.roles.loops.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One instance of Ratis on the raft folder, from start to close. */
public final class RatisServer {

    private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);

    /** Shortest timeout of one request to another member. A healthy member answers in about a millisecond. */
    private static final long PATIENCE_MILLIS = 1_000;

    private static final IOException ALONE = new IOException("a member without a raft port cannot reach others");

    private final RaftServer server;
    private final RatisThreads threads;
    private final RaftGroupId group;
    private final RaftPeerId self;
    private final BiConsumer<PendingEntry, Throwable> failed;
    private final ClientId writer = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    /** The connections to the other members; null for a sole member, which has no port. */
    private final @Nullable MemberNetwork network;
    private final RatisGroup members;
    private final PeerAddresses addresses;
    private final CommitWatch commits;
    private final MemberProbes probes = new MemberProbes(this::termOf);
    /** Null for a sole member, and before the start. */
    private volatile @Nullable FailureDetector detector;

    private volatile boolean closed;

    private RatisServer(
            RaftServer server,
            RatisThreads threads,
            RaftGroupId group,
            RaftPeerId self,
            @Nullable MemberNetwork network,
            CommitStall stall,
            BiConsumer<PendingEntry, Throwable> failed) {
        this.server = server;
        this.threads = threads;
        this.group = group;
        this.self = self;
        this.network = network;
        this.failed = failed;
        this.members = new RatisGroup(server, group, self);
        this.addresses = new PeerAddresses(server, self);
        this.commits = new CommitWatch(stall, members, network == null ? null : network.peers());
    }

    /**
     * The callbacks that an instance of Ratis needs.
     *
     * @param failed told of each entry that was not committed, on any thread, possibly with Ratis's locks held
     * @param readIndex the read index for other members, when this one leads; fails otherwise
     */
    public record Owner(BiConsumer<PendingEntry, Throwable> failed, Supplier<CompletableFuture<Long>> readIndex) {}

    /** @param transport how to reach other members; null for none, and no port */
    public static RatisServer start(
            RaftConfig config, @Nullable Transport transport, ReplicatedMachine machine, Owner owner)
            throws IOException {
        try {
            return RatisRuntime.run(() -> {
                RatisServer built = build(config, transport, machine, owner);
                built.startOrClose(config.limits().closeTimeout());
                return built;
            });
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private static RatisServer build(
            RaftConfig config, @Nullable Transport transport, ReplicatedMachine machine, Owner owner)
            throws IOException {
        RaftPeerId self = PeerName.of(config.identity()).peerId();
        RaftGroupId group = RaftGroupId.valueOf(GroupIds.of(config.identity().clusterId()));
        RatisThreads threads = new RatisThreads(self.toString());
        RaftServer.Builder builder = RaftServer.newBuilder()
                .setServerId(self)
                .setThreadGroup(threads.group())
                .setGroup(RaftGroup.valueOf(group, founders(config, group)))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(machine)
                .setProperties(properties(config, transport));
        CommitStall stall = new CommitStall(RunningTime::nanos);
        if (transport == null) {
            return new RatisServer(builder.build(), threads, group, self, null, stall, owner.failed());
        }
        MemberNetwork network = new MemberNetwork(transport.credentials(), config.excluded(), PATIENCE_MILLIS);
        builder.setParameters(
                TlsTransport.parameters(transport.credentials(), config, owner.readIndex(), network, stall::length));
        try {
            return new RatisServer(builder.build(), threads, group, self, network, stall, owner.failed());
        } catch (IOException | RuntimeException e) {
            network.close();
            throw e;
        }
    }

    /** The members that a new group begins with. An older group has none: Ratis could fall back to them, and elect a founder alone. */
    private static List<RaftPeer> founders(RaftConfig config, RaftGroupId group) {
        GroupFiles files = new GroupFiles(RaftFolder.of(config.stateDir()).resolve(group.getUuid().toString()));
        return IdentityFile.of(config.stateDir()).founder() && !Files.exists(files.members())
                ? List.of(OnlyMember.of(config))
                : List.of();
    }

    private static RaftProperties properties(RaftConfig config, @Nullable Transport transport) {
        Path folder = RaftFolder.of(config.stateDir());
        return transport == null
                ? RaftSettings.alone(folder)
                : RaftSettings.clustered(folder, transport.listen(), transport.sole());
    }

    private void startOrClose(Duration closeTimeout) throws IOException, ReflectiveOperationException {
        try {
            server.start();
            RatisTimers.stopPauseMonitor(server);
            if (!alone()) {
                RaftServer.Division division = server.getDivision(group);
                detector = new FailureDetector(division, members, new RatisTimers(server, division));
            }
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            close(closeTimeout);
            throw e;
        }
    }

    /** Appends an entry. Returns when it has its place in the log, but is not yet on disk. */
    public void append(PendingEntry entry, byte[] record) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(writer)
                .setServerId(self)
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(new OwnEntry(entry, UnsafeByteOperations.unsafeWrap(record)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            appender().submitClientRequestAsync(request).whenComplete((reply, e) -> settled(entry, reply, e));
        } catch (IOException | RuntimeException e) {
            failed.accept(entry, cause(e));
        }
    }

    /**
     * The division of the server, which is asked directly: the server would pass a request on to another thread and wait for
     * it.
     */
    private RaftClientAsynchronousProtocol appender() throws IOException {
        return (RaftClientAsynchronousProtocol) server.getDivision(group);
    }

    private void settled(PendingEntry entry, @Nullable RaftClientReply reply, @Nullable Throwable e) {
        if (e != null) {
            failed.accept(entry, cause(e));
        } else if (reply != null && !reply.isSuccess()) {
            failed.accept(entry, reply.getException());
        }
    }

    private static Throwable cause(Throwable e) {
        return e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    }

    /** Whether Ratis runs; it may end by itself. */
    public boolean alive() {
        try {
            return server.getDivision(group).getInfo().isAlive();
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /** Whether Ratis itself thinks that it leads in this term. */
    public boolean leadsIn(long term) {
        try {
            DivisionInfo info = server.getDivision(group).getInfo();
            return info.isLeaderReady() && info.getCurrentTerm() == term;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /** The current term. */
    public long term() throws IOException {
        return server.getDivision(group).getInfo().getCurrentTerm();
    }

    /** Index of the newest entry that is known to be committed. */
    public long commitIndex() throws IOException {
        return server.getDivision(group).getRaftLog().getLastCommittedIndex();
    }

    /**
     * Asks all members for the term that they know, until a majority has answered, and takes the highest; fails when too few
     * answer.
     */
    public CompletableFuture<Long> highestTerm() {
        try {
            RaftServer.Division division = server.getDivision(group);
            return TermPoll.of(division.getRaftConf(), self, division.getInfo().getCurrentTerm(),
                    peer -> termOf(PeerAddresses.usable(peer)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Long> termOf(RaftPeer peer) {
        return network == null ? CompletableFuture.failedFuture(ALONE)
                : network.peers().term(peer);
    }

    /** One round of the {@link MemberProbes} and the {@link CommitWatch}; call it once a second. */
    public void probe() {
        try {
            List<RaftPeer> others = members.peers().stream().filter(peer -> !peer.getId().equals(self))
                    .map(PeerAddresses::usable).toList();
            boolean leaderKnown = members.leader() != null;
            probes.round(others, leaderKnown);
            commits.round(server.getDivision(group), others);
            if (network != null) {
                network.probeNewcomers();
                network.endBackoff(possiblyDisconnected(others, leaderKnown), server.getServerRpc());
            }
        } catch (IOException e) {
            LOG.debug("raft: there are no members to probe", e);
        }
    }

    /** Probes have their own connection, so a missing leader or a waiting entry counts too. */
    private List<RaftPeer> possiblyDisconnected(List<RaftPeer> others, boolean leaderKnown) {
        if (!leaderKnown || commits.isWaiting()) {
            return others;
        }
        return others.stream().filter(peer -> !probes.answered(peer.getId()).orElse(false)).toList();
    }

    /** Whether this member has stopped waiting for a silent one (rule 8.1.3). */
    public boolean hasGivenUp(RaftPeerId member) {
        return detector instanceof FailureDetector running && running.isGivenUp(member);
    }

    public boolean isLeaderStalled() {
        return commits.isLeaderStalled();
    }

    public Map<String, Membership.CatchUp> catchUps() {
        return network == null ? Map.of() : network.catchUps();
    }

    public MemberProbes probes() {
        return probes;
    }

    /** Asks the leader for its read index; fails when this member knows of no other that leads. */
    public CompletableFuture<Long> leadersReadIndex() {
        return leaders(Peers::readIndex);
    }

    /**
     * Asks the leader for its commit index, which the leader then also tells this member's Ratis; fails like the read index.
     */
    public CompletableFuture<Long> leadersCommitIndex() {
        return leaders(Peers::commitIndex);
    }

    private CompletableFuture<Long> leaders(BiFunction<Peers, RaftPeer, CompletableFuture<Long>> index) {
        try {
            RaftServer.Division division = server.getDivision(group);
            RaftPeerId leads = division.getInfo().getLeaderId();
            RaftPeer leader = leads == null ? null : division.getRaftConf().getPeer(leads);
            return leader == null || network == null || self.equals(leads)
                    ? CompletableFuture.failedFuture(new IOException("the leader is not known"))
                    : index.apply(network.peers(), PeerAddresses.usable(leader));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Index of the newest entry that is on this member's disk: others may have committed newer ones already. */
    public long flushedIndex() throws IOException {
        return server.getDivision(group).getRaftLog().getFlushIndex();
    }

    /** Index of the next entry of the log. */
    public long nextIndex() throws IOException {
        return server.getDivision(group).getRaftLog().getNextIndex();
    }

    public RatisGroup members() {
        return members;
    }

    /** Whether there are no other members, and no port. */
    public boolean alone() {
        return network == null;
    }

    /** The bound raft port; 0 for a sole member. */
    public int port() {
        return alone() ? 0 : server.getServerRpc().getInetSocketAddress().getPort();
    }

    /**
     * Connects to members at these addresses from now on. Takes a while when one has moved.
     *
     * @param members called under the lock, so that the newest addresses are set last
     */
    public synchronized void dial(Supplier<? extends Collection<RaftPeer>> members) {
        Collection<RaftPeer> now = members.get().stream().map(PeerAddresses::usable).toList();
        addresses.are(now);
        if (network != null) {
            network.peers().are(now);
        }
    }

    /** Replaces Ratis's connections to these members, without waiting for their pings to fail. */
    public synchronized void reconnect(Collection<RaftPeer> to) {
        addresses.reconnect(to);
    }

    /** Drops log segments that lie wholly before an entry and its preserved tail. */
    public void purge(long index) {
        try {
            server.getDivision(group).getRaftLog().purge(index);
        } catch (IOException | RuntimeException e) {
            LOG.warn("raft: old log entries up to {} could not be deleted, and still use disk space: {}", index,
                    e.toString());
        }
    }

    /** Whether this instance is completely closed, and no longer uses the folder. */
    public boolean closed() {
        return closed;
    }

    /** Closes Ratis with a time limit; Ratis itself would wait for a day. */
    public void close(Duration atMost) {
        Thread closer = Thread.ofPlatform().name("raft-close").daemon().start(this::closeServer);
        if (Threads.outlasts(closer, atMost)) {
            LOG.warn("raft: the Raft server did not stop within {} s; continuing without waiting for it",
                    atMost.toSeconds());
        }
    }

    private void closeServer() {
        if (detector instanceof FailureDetector running) {
            running.close();
        }
        endLogThreads(Thread.currentThread());
        try (network) {
            if (network != null) {
                network.peers().close(); // reads that wait for other members fail at once
            }
            server.close();
            threads.join();
        } catch (IOException | RuntimeException e) {
            LOG.warn("raft: closing Ratis failed: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed = true;
        }
    }

    private void endLogThreads(Thread closer) {
        try {
            RaftServer.Division division = server.getDivision(group);
            LogWriter writer = new LogWriter(division.getRaftLog());
            Thread.ofVirtual().name("raft-apply-end").start(() -> LogApplier.endWith(division, closer));
            Thread.ofVirtual().name("raft-log-end").start(() -> writer.endWith(closer));
        } catch (IOException | IllegalStateException e) {
            LOG.debug("raft: there is no log to close", e);
        } catch (ReflectiveOperationException e) {
            LOG.warn("raft: closing takes up to a second longer: {}", e.toString());
        }
    }
}
