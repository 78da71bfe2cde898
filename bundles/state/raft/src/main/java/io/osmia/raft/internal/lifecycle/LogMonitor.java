package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.apply.AppliedProgress;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.loops.RunningTime;
import java.io.IOException;
import java.time.Duration;

/**
 * Does the periodic work for an open log once a second, and detects failures that Ratis does not report. Used on the
 * lifecycle thread.
 */
final class LogMonitor {

    /**
     * How long the log may look ended or idle before that counts as a failure. Both are normal for a moment, while
     * leadership moves or this manager is removed.
     */
    private static final Duration TOO_LONG = Duration.ofSeconds(5);

    enum Finding {
        WELL,
        /** Ratis has ended by itself. */
        ENDED,
        /** Ratis leads, but this manager writes nothing. */
        IDLE
    }

    private final RatisInstances instances;
    private final OwnLeadership leadership;
    private final FreeSpace space;
    private final AppliedProgress progress;
    private final ReachedFile reached;
    private final StalledLeader stalled = new StalledLeader();
    private final ConditionTimer ended = new ConditionTimer(TOO_LONG, RunningTime::nanos);
    private final ConditionTimer idle = new ConditionTimer(TOO_LONG, RunningTime::nanos);

    LogMonitor(
            RatisInstances instances,
            OwnLeadership leadership,
            FreeSpace space,
            AppliedProgress progress,
            ReachedFile reached) {
        this.instances = instances;
        this.leadership = leadership;
        this.space = space;
        this.progress = progress;
        this.reached = reached;
    }

    Finding look() throws IOException {
        leadership.proposer().dismissLate();
        space.keepReserve();
        reached.note(onDisk());
        RatisServer now = instances.current();
        if (now != null && now.alive()) {
            checkMembers(now);
        }
        if (ended.look(now != null && !now.alive())) {
            return Finding.ENDED;
        }
        return idle.look(leadership.idle()) ? Finding.IDLE : Finding.WELL;
    }

    /** Ratis closes its log on a thread of its own when it learns that this manager was removed. That is no failure of the log. */
    private void checkMembers(RatisServer server) throws IOException {
        try {
            server.probe();
            stalled.check(server);
        } catch (IllegalStateException closed) {
            if (server.alive()) {
                throw closed;
            }
        }
    }

    /** Index of the newest entry that was applied and is on this member's disk; {@link ReachedFile#NOTHING} when that is not known. */
    long onDisk() {
        return Math.min(progress.index(), instances.flushedIndex());
    }

    /** Records the last entry on disk, with a time limit. Called after the lifecycle thread has ended. */
    void end(long onDisk, Duration atMost) {
        reached.end(onDisk, atMost);
    }
}
