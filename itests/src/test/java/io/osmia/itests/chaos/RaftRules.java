package io.osmia.itests.chaos;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.jspecify.annotations.Nullable;

/** Checks Raft's rules on each message between managers, against earlier messages and the synced state of their disks. Thread-safe. */
final class RaftRules {

    private final List<String> broken = new CopyOnWriteArrayList<>();

    /* Guarded by this. */
    private final Map<Long, String> leaders = new HashMap<>();
    /** The candidate that each member has voted for, by member and term. */
    private final Map<String, String> votes = new HashMap<>();
    /** The hash of each entry. */
    private final Map<TermIndexProto, Integer> contents = new HashMap<>();
    private final NavigableMap<Long, Committed> committed = new TreeMap<>();
    private long checked;

    /** An entry of some term, which the leader of another or the same term has reported as committed. */
    private record Committed(long term, long leadersTerm) {}

    List<String> broken() {
        return List.copyOf(broken);
    }

    synchronized long checkedReplies() {
        return checked;
    }

    /** A request with entries, or a heartbeat, has left the leader with this disk. */
    synchronized void sent(AppendEntriesRequestProto request, FaultyDisk disk) {
        String leader = request.getServerRequest().getRequestorId().toStringUtf8();
        long term = request.getLeaderTerm();
        String other = leaders.putIfAbsent(term, leader);
        if (other == null) {
            voted(leader, leader, term, disk);
        }
        require(other == null || other.equals(leader), () -> leader + " and " + other + " both lead in term " + term);
        if (request.hasPreviousLog()) {
            holds(request, request.getPreviousLog());
        }
        for (LogEntryProto entry : request.getEntriesList()) {
            int hash = entry.getStateMachineLogEntry().getLogData().hashCode();
            require(contents.computeIfAbsent(at(entry), first -> hash) == hash,
                    () -> "entry " + text(at(entry)) + " has two contents");
            holds(request, at(entry));
        }
    }

    /** A leader has every entry that was committed up to its term. */
    private void holds(AppendEntriesRequestProto request, TermIndexProto entry) {
        Committed known = committed.get(entry.getIndex());
        if (known == null && entry.getIndex() <= request.getLeaderCommit()) {
            committed.put(entry.getIndex(), new Committed(entry.getTerm(), request.getLeaderTerm()));
        }
        require(known == null || known.term() == entry.getTerm() || request.getLeaderTerm() < known.leadersTerm(),
                () -> "the leader of term " + request.getLeaderTerm() + " has entry " + text(entry) + " in place of "
                        + known);
    }

    synchronized void answered(AppendEntriesRequestProto request, AppendEntriesReplyProto reply, FaultyDisk disk) {
        checked++;
        if (reply.getResult() == AppendResult.SUCCESS) {
            acknowledged(reply.getServerReply(), request.getLeaderTerm(),
                    request.getEntriesCount() == 0 ? null : at(request.getEntriesList().getLast()), disk);
        }
    }

    synchronized void answered(InstallSnapshotRequestProto request, InstallSnapshotReplyProto reply, FaultyDisk disk) {
        checked++;
        if (request.getSnapshotChunk().getDone() && (reply.getResult() == InstallSnapshotResult.SUCCESS
                || reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED)) {
            acknowledged(reply.getServerReply(), request.getLeaderTerm(), request.getSnapshotChunk().getTermIndex(),
                    disk);
        }
    }

    /** The leader's term and the entry are synced, unless a later leader may have replaced the entry since. */
    private void acknowledged(RaftRpcReplyProto reply, long term, @Nullable TermIndexProto entry, FaultyDisk disk) {
        String member = reply.getReplyId().toStringUtf8();
        onDisk(member, disk,
                synced -> synced.term() > term || (synced.term() == term && (entry == null || synced.has(entry))),
                () -> "acknowledges " + (entry == null ? "the leader" : "entry " + text(entry)) + " in term " + term);
    }

    synchronized void answered(RequestVoteRequestProto request, RequestVoteReplyProto reply, FaultyDisk disk) {
        checked++;
        if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
            voted(reply.getServerReply().getReplyId().toStringUtf8(),
                    request.getServerRequest().getRequestorId().toStringUtf8(), request.getCandidateTerm(), disk);
        }
    }

    private void voted(String member, String candidate, long term, FaultyDisk disk) {
        String first = votes.computeIfAbsent(member + " in term " + term, key -> candidate);
        require(first.equals(candidate),
                () -> member + " votes for " + first + " and " + candidate + " in term " + term);
        onDisk(member, disk, synced -> synced.votedFor(candidate, term),
                () -> "votes for " + candidate + " in term " + term);
    }

    private void onDisk(String member, FaultyDisk disk, Predicate<SyncedRaft> rule, Supplier<String> deed) {
        disk.read(root -> Optional.of(new SyncedRaft(root))
                .filter(synced -> synced.isOf(member) && !rule.test(synced))
                .map(synced -> member + " " + deed.get() + ", but has synced only " + synced))
                .ifPresent(broken::add);
    }

    private void require(boolean kept, Supplier<String> otherwise) {
        if (!kept) {
            broken.add(otherwise.get());
        }
    }

    private static TermIndexProto at(LogEntryProto entry) {
        return TermIndexProto.newBuilder().setTerm(entry.getTerm()).setIndex(entry.getIndex()).build();
    }

    private static String text(TermIndexProto entry) {
        return entry.getIndex() + " of term " + entry.getTerm();
    }
}
