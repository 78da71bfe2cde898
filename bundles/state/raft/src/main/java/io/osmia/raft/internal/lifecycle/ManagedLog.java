package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.apply.AppliedProgress;
import io.osmia.raft.internal.apply.StateChecks;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.ratis.RaftPort;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.raft.internal.write.Proposer;
import io.osmia.store.StoreException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/** The view of the log for the rest of the manager, across restarts of Ratis. Thread-safe. */
public final class ManagedLog {

    private final Supplier<LifecycleState> state;
    private final RatisInstances instances;
    private final OwnLeadership leadership;
    private final RaftPort port;
    private final FreeSpace space;
    private final AppliedProgress progress;
    private final Queue<LifecycleEvent> events;

    private volatile String problem = "";

    ManagedLog(
            Supplier<LifecycleState> state,
            RatisInstances instances,
            OwnLeadership leadership,
            RaftPort port,
            FreeSpace space,
            AppliedProgress progress,
            Queue<LifecycleEvent> events) {
        this.state = state;
        this.instances = instances;
        this.leadership = leadership;
        this.port = port;
        this.space = space;
        this.progress = progress;
        this.events = events;
    }

    /** The running instance of Ratis; null while there is none. */
    @Nullable
    public RatisServer server() {
        return instances.current();
    }

    /** Whether the manager stops, or is no longer a member: then the log is not opened any more. */
    boolean closed() {
        return instances.ended() || state.get().phase() == LifecycleState.Phase.REMOVED;
    }

    public Proposer proposer() {
        return leadership.proposer();
    }

    public StateChecks checks() {
        return leadership.checks();
    }

    public AppliedProgress progress() {
        return progress;
    }

    public boolean leads() {
        return leadership.leads();
    }

    /** Returns once this manager leads. */
    public void awaitLeading(long seconds) throws InterruptedException, TimeoutException {
        leadership.await(seconds);
    }

    /** The index for a linearizable read; see {@link OwnLeadership#readIndex}. */
    CompletableFuture<Long> readIndex() {
        return leadership.readIndex();
    }

    /** The members in the newest configuration of the log; none while it is not open. */
    public List<RaftPeer> members() {
        return instances.members();
    }

    /** See {@link RaftPort#address}. */
    public String raftAddress(String api) {
        return port.address(api);
    }

    /** See {@link RaftPort#left}. */
    public void left(String host) {
        port.left(host);
    }

    /** Whether this member has no raft port, because it has no other members. */
    public boolean alone() {
        return !port.isOpen();
    }

    /** Opens the raft port; writes wait until the future completes. */
    public CompletableFuture<Void> connect() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        events.add(new LifecycleEvent.Connect(done));
        return done;
    }

    /**
     * Reports a failed transfer of leadership. Ratis refused writes during the attempt, and may keep refusing them.
     */
    public void stayed() {
        events.add(new LifecycleEvent.Stayed());
    }

    /** Sets the problem with this copy of the state; empty for none. */
    public void problem(String why) {
        problem = why;
    }

    /** Why the log is closed until it can be reopened. */
    public Optional<String> failure() {
        return Optional.of(state.get()).filter(now -> now.phase() == LifecycleState.Phase.FAILED)
                .map(LifecycleState::reason);
    }

    /** Why writes are refused; null when they are taken. */
    @Nullable
    public String trouble() {
        LifecycleState now = state.get();
        return switch (now.phase()) {
            case REMOVED -> now.reason();
            case FAILED -> "the raft log failed: " + now.reason() + "; it is reopened as soon as that is fixed";
            case OPENING, OPEN, STOPPED -> troubleWithoutFailure();
        };
    }

    /** Whether the disk has too little space for changes other than removals. */
    public boolean lacksSpace() {
        return space.low();
    }

    private @Nullable String troubleWithoutFailure() {
        if (space.low()) {
            return Reason.NO_SPACE.text();
        }
        if (!problem.isEmpty()) {
            return problem;
        }
        return leaderKnown() ? null : "raft: no leader";
    }

    /** A known leader is enough, because a follower forwards writes to it. */
    private boolean leaderKnown() {
        RatisServer now = instances.current();
        try {
            return leads() || (now != null && !now.alone() && now.members().leader() != null);
        } catch (IOException e) {
            return false;
        }
    }
}
