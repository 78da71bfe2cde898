package io.osmia.raft.internal.ratis;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Calls the other members at their stored raft addresses. Otherwise a follower would first try them in an election. */
public final class MemberProbes {

    /** While there is a leader, only every so many rounds make calls. */
    private static final int ROUNDS = 5;

    private final Function<RaftPeer, CompletableFuture<Long>> call;
    private final Map<RaftPeerId, Boolean> answered = new ConcurrentHashMap<>();

    /** Only the lifecycle thread uses this field. */
    private long round;

    MemberProbes(Function<RaftPeer, CompletableFuture<Long>> call) {
        this.call = call;
    }

    /** Does not wait for the answers. */
    void round(Collection<RaftPeer> others, boolean leaderKnown) {
        if (round++ % ROUNDS == 0 || !leaderKnown) {
            answered.keySet().retainAll(others.stream().map(RaftPeer::getId).toList());
            others.forEach(
                    peer -> call.apply(peer).whenComplete((_, failure) -> answered.put(peer.getId(), failure == null)));
        }
    }

    /** Whether the member has answered the last call; empty before the first result. Thread-safe. */
    public Optional<Boolean> answered(RaftPeerId member) {
        return Optional.ofNullable(answered.get(member));
    }
}
