package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.apply.AppliedProgress;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.ratis.RatisServer;
import java.time.Duration;

/**
 * Looks after an open log once a second: does what is due, and finds out when the log no longer works though Ratis reports no
 * failure. Used on the keeper's thread.
 */
final class LogMonitor {

    /** Both findings are normal for a moment, while leadership moves or this manager is removed. */
    private static final Duration TOO_LONG = Duration.ofSeconds(5);

    enum Finding {
        WELL,
        /** Ratis has ended by itself. */
        ENDED,
        /** Ratis leads, but this manager writes nothing. */
        IDLE
    }

    private final RatisInstances openings;
    private final OwnLeadership leadership;
    private final FreeSpace space;
    private final AppliedProgress progress;
    private final ReachedFile reached;
    private final ConditionTimer ended = new ConditionTimer(TOO_LONG, System::nanoTime);
    private final ConditionTimer idle = new ConditionTimer(TOO_LONG, System::nanoTime);

    LogMonitor(
            RatisInstances openings,
            OwnLeadership leadership,
            FreeSpace space,
            AppliedProgress progress,
            ReachedFile reached) {
        this.openings = openings;
        this.leadership = leadership;
        this.space = space;
        this.progress = progress;
        this.reached = reached;
    }

    Finding look() {
        leadership.proposer().dismissLate();
        space.keepReserve();
        reached.note(onDisk());
        RatisServer now = openings.current();
        if (ended.look(now != null && !now.alive())) {
            return Finding.ENDED;
        }
        return idle.look(leadership.idle()) ? Finding.IDLE : Finding.WELL;
    }

    /** Index of the newest entry that was applied and is on this member's disk; {@link ReachedFile#NOTHING} when that is not known. */
    long onDisk() {
        return Math.min(progress.index(), openings.flushedIndex());
    }

    /** Notes the last entry of all, and waits for that no longer than this. Called when the keeper's thread has ended. */
    void end(long onDisk, Duration atMost) {
        reached.end(onDisk, atMost);
    }
}
