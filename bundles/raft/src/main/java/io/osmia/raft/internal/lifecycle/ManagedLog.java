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
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/** The log that a {@link RatisLifecycle} keeps open, as the rest of the manager uses it. Thread-safe. */
public final class ManagedLog {

    private final Supplier<LifecycleState> state;
    private final RatisInstances openings;
    private final OwnLeadership leadership;
    private final RaftPort port;
    private final FreeSpace space;
    private final AppliedProgress progress;
    private final Queue<LifecycleEvent> events;

    private volatile String doubt = "";

    ManagedLog(
            Supplier<LifecycleState> state,
            RatisInstances openings,
            OwnLeadership leadership,
            RaftPort port,
            FreeSpace space,
            AppliedProgress progress,
            Queue<LifecycleEvent> events) {
        this.state = state;
        this.openings = openings;
        this.leadership = leadership;
        this.port = port;
        this.space = space;
        this.progress = progress;
        this.events = events;
    }

    /** The current opening of Ratis; null while there is none. */
    @Nullable
    public RatisServer server() {
        return openings.current();
    }

    /** Whether the manager stops, or is no longer a member: then the log is not opened any more. */
    boolean closed() {
        return openings.ended() || state.get().phase() == LifecycleState.Phase.REMOVED;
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

    /** See {@link OwnLeadership#readIndex}. */
    CompletableFuture<Long> readIndex() {
        return leadership.readIndex();
    }

    /** The members in the newest configuration of the log; none while it is not open. */
    public List<RaftPeer> members() {
        return openings.members();
    }

    /** Host and port where other members reach this one; empty while it has no port. */
    public String raftAddress() {
        return port.address();
    }

    /** Whether it has no port for others. */
    public boolean alone() {
        return port.address().isEmpty();
    }

    /** Opens the port for others; done when that is so. Writes wait meanwhile. */
    public CompletableFuture<Void> connect() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        events.add(new LifecycleEvent.Connect(done));
        return done;
    }

    /**
     * To be called when leadership was to be moved and was not: Ratis has refused writes meanwhile, and may go on to refuse
     * them.
     */
    public void stayed() {
        events.add(new LifecycleEvent.Stayed());
    }

    /** Notes what is wrong with this copy of the state; empty when nothing is. */
    public void doubt(String why) {
        doubt = why;
    }

    /** Why writes are refused; null when they are taken. */
    @Nullable
    public String trouble() {
        LifecycleState now = state.get();
        return switch (now.phase()) {
            case REMOVED -> now.reason();
            case FAILED -> "the raft log failed: " + now.reason() + "; it is opened again as soon as that is cured";
            case OPENING, OPEN, STOPPED -> troubleWithoutFailure();
        };
    }

    private @Nullable String troubleWithoutFailure() {
        if (space.low()) {
            return Reason.NO_SPACE.text();
        }
        if (!doubt.isEmpty()) {
            return doubt;
        }
        return leaderKnown() ? null : "raft: no leader";
    }

    /** A follower passes writes on to the leader. */
    private boolean leaderKnown() {
        RatisServer now = openings.current();
        try {
            return leads() || (now != null && !now.alone() && now.members().leader() != null);
        } catch (IOException e) {
            return false;
        }
    }
}
