package io.osmia.raft.internal.members;

import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.lifecycle.ManagedLog;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.MembershipException;
import io.osmia.roles.MembershipException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members of the raft group, one change at a time, and only if the members have not changed since it was
 * prepared.
 */
public final class GroupChanges implements MemberChanges {

    private static final Logger LOG = LoggerFactory.getLogger(GroupChanges.class);

    /** A request waits so long for its change. A new member goes on catching up after that. */
    private static final long CHANGE_SECONDS = 25;

    /**
     * Time after which a pending change writes a log entry. A new member that already has the whole log from a failed
     * attempt is sent nothing, so in an idle cluster Ratis would never learn that it has caught up.
     */
    private static final long QUIET_MILLIS = 2_000;

    private static final long CONNECT_SECONDS = 10;
    private static final long TRANSFER_MILLIS = 3_000;

    private final ManagedLog log;
    private final Supplier<List<Member>> members;
    private final Supplier<Member> self;
    private final ReentrantLock oneAtATime = new ReentrantLock();

    /**
     * @param members supplies the current members
     * @param self this member with the addresses that it has now
     */
    public GroupChanges(ManagedLog log, Supplier<List<Member>> members, Supplier<Member> self) {
        this.log = log;
        this.members = members;
        this.self = self;
    }

    @Override
    public void add(Member newcomer) {
        inTurn(() -> {
            requireLeader();
            if (newcomer.raftId() != self.get().raftId()) {
                connect();
            }
            refuseDuringJoin();
            change(newcomer.nodeId(), from -> new PeerListChange(from, self.get()).with(newcomer));
            return null;
        });
    }

    @Override
    public void remove(long raftId) {
        inTurn(() -> {
            requireLeader();
            Member leaving = known(raftId);
            if (raftId == self.get().raftId()) {
                refuseLoss(raftId);
                transfer(OptionalLong.empty());
                throw notLeader();
            }
            refuseLoss(raftId);
            refuseDuringJoin();
            change(leaving.nodeId(), from -> new PeerListChange(from, self.get()).without(raftId));
            return null;
        });
    }

    /** Ratis makes one change at a time, and a join over a slow link outlasts its request. */
    private void refuseDuringJoin() {
        Map<String, Membership.CatchUp> joining = new TreeMap<>(server().catchUps());
        members.get().forEach(member -> joining.remove(member.nodeId()));
        if (!joining.isEmpty()) {
            throw new MembershipException(Reason.TIMEOUT, "raft: node " + String.join(", ", joining.keySet())
                    + " is still receiving the state in order to join; 'osmia status' shows the progress");
        }
    }

    private void refuseLoss(long raftId) {
        objection(raftId).ifPresent(loss -> {
            throw new MembershipException(
                    Reason.QUORUM,
                    "raft: member cannot be removed, because removing it may result in loss of quorum " + loss);
        });
    }

    @Override
    public Optional<QuorumLoss> objection(long raftId) {
        List<Member> now = members.get();
        int reachable = count(now, Member::reachable);
        int reachableAfter = count(now, member -> member.reachable() && member.raftId() != raftId);
        int after = count(now, member -> member.raftId() != raftId);
        return after > 0 && reachableAfter >= after / 2 + 1
                ? Optional.empty()
                : Optional.of(new QuorumLoss(now.size(), reachable, after, reachableAfter));
    }

    private static int count(List<Member> members, Predicate<Member> which) {
        return (int) members.stream().filter(which).count();
    }

    @Override
    public void transferLeadership(OptionalLong raftId) {
        inTurn(() -> {
            requireLeader();
            if (raftId.isPresent()) {
                known(raftId.getAsLong());
            }
            transfer(raftId);
            return null;
        });
    }

    /**
     * Hands leadership over, if this manager leads and there is somebody to take it; takes no longer than this. This manager
     * stops, so it no longer stands for election: it must not win again when its successor is slow.
     */
    public void handOver(long atMostMillis) {
        RatisServer server = log.server();
        if (!log.leads() || server == null || server.alone()) {
            return;
        }
        try {
            Optional<RaftPeerId> successor = successor(server);
            if (successor.isPresent()) {
                server.members().pauseElections();
                answer(server.members().transfer(successor.get(), atMostMillis), atMostMillis, "leadership");
            }
        } catch (IOException | MembershipException e) {
            LOG.info("raft: leadership was not handed over: {}", e.getMessage());
        }
    }

    private void transfer(OptionalLong raftId) {
        if (raftId.isPresent() && raftId.getAsLong() == self.get().raftId()) {
            return;
        }
        try {
            RatisServer server = server();
            RaftPeerId to = raftId.isPresent()
                    ? PeerName.of(known(raftId.getAsLong())).peerId()
                    : successor(server).orElseThrow(() -> new MembershipException(
                            Reason.UNREACHABLE, "failed to find longest active peer"));
            answer(server.members().transfer(to, TRANSFER_MILLIS), TRANSFER_MILLIS, "leadership of " + to);
        } catch (IOException e) {
            throw failed("leadership", e);
        } catch (MembershipException e) {
            log.stayed();
            throw e;
        }
    }

    /** The follower with the newest log, among those that answer. */
    private Optional<RaftPeerId> successor(RatisServer server) throws IOException {
        Map<RaftPeerId, Long> silence = server.members().silence();
        return server.members().matches().entrySet().stream()
                .filter(e -> silence.getOrDefault(e.getKey(), Long.MAX_VALUE) <= Members.SILENCE_MILLIS)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private Member known(long raftId) {
        return members.get().stream()
                .filter(member -> member.raftId() == raftId)
                .findFirst()
                .orElseThrow(() -> new MembershipException(
                        Reason.UNKNOWN_MEMBER, "membership: member not found in cluster list"));
    }

    /**
     * Opens the raft port, which a sole manager does not have yet. If the manager loses its leadership meanwhile, it is
     * elected again.
     */
    private void connect() {
        RatisServer now = server();
        if (!now.alone()) {
            return;
        }
        try {
            log.connect().get(CONNECT_SECONDS, TimeUnit.SECONDS);
            log.awaitLeading(CONNECT_SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw failed("the port for other managers", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed("the port for other managers", e);
        }
    }

    /** @param who node id, for messages */
    private void change(String who, Function<List<RaftPeer>, List<RaftPeer>> next) {
        try {
            RatisServer server = server();
            List<RaftPeer> from = server.members().peers();
            List<RaftPeer> to = next.apply(from);
            if (PeerListChange.differs(from, to)) {
                server.dial(() -> to);
                CompletableFuture<RaftClientReply> asked = server.members().change(from, to);
                writeUntilDone(asked);
                answer(asked, TimeUnit.SECONDS.toMillis(CHANGE_SECONDS), "node " + who);
            }
        } catch (IOException e) {
            throw failed("node " + who, e);
        }
    }

    private void writeUntilDone(CompletableFuture<RaftClientReply> change) {
        Executor later = CompletableFuture.delayedExecutor(QUIET_MILLIS, TimeUnit.MILLISECONDS);
        later.execute(() -> {
            if (!change.isDone() && log.leads()) {
                log.checks().now();
                writeUntilDone(change);
            }
        });
    }

    private static void answer(CompletableFuture<RaftClientReply> asked, long millis, String what) {
        try {
            RaftClientReply reply = asked.get(millis + 500, TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw failed(what, reply.getException());
            }
        } catch (ExecutionException e) {
            throw failed(what, e.getCause());
        } catch (TimeoutException e) {
            throw new MembershipException(
                    Reason.TIMEOUT, "raft: " + what + ": not done within " + millis + " ms; it may still complete");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(what, e);
        }
    }

    static MembershipException failed(String what, @Nullable Throwable cause) {
        return switch (cause) {
            case NotLeaderException e -> notLeader();
            case ReconfigurationTimeoutException e -> new MembershipException(
                    Reason.UNREACHABLE,
                    "raft: " + what
                            + " cannot be reached at its raft address, or does not catch up; the members stay as they were");
            case TransferLeadershipException e -> new MembershipException(
                    Reason.TIMEOUT, "raft: the leadership was not handed over; try again (" + e.getMessage() + ")");
            case null -> new MembershipException(Reason.TIMEOUT, "raft: " + what + ": no answer");
            case ExecutionException e when e.getCause() != null -> failed(what, e.getCause());
            default -> new MembershipException(Reason.TIMEOUT, "raft: " + what + ": " + why(cause));
        };
    }

    private static String why(Throwable cause) {
        if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        return switch (cause) {
            case TimeoutException e -> "not done in time; it may still complete";
            case InterruptedException e -> "interrupted while waiting";
            default -> cause.getClass().getSimpleName();
        };
    }

    private RatisServer server() {
        RatisServer server = log.server();
        if (server == null) {
            throw notLeader();
        }
        return server;
    }

    private void requireLeader() {
        if (!log.leads()) {
            throw notLeader();
        }
    }

    private static MembershipException notLeader() {
        return new MembershipException(
                Reason.NOT_LEADER, "raft: failed to process the request: node lost leader status");
    }

    private <R> R inTurn(Supplier<R> change) {
        try {
            if (!oneAtATime.tryLock(CHANGE_SECONDS, TimeUnit.SECONDS)) {
                throw new MembershipException(Reason.TIMEOUT,
                        "raft: another change of the managers is still in progress; try again later");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed("a change of the managers", e);
        }
        try {
            return change.get();
        } finally {
            oneAtATime.unlock();
        }
    }
}
