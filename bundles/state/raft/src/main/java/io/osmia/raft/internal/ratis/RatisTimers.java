package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.disk.RatisField;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/** Suspends and lengthens the election timers of a running Ratis, whose settings are fixed at its start. Used by one thread. */
final class RatisTimers {

    private static final long FAR_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final RaftServer server;
    private final AtomicReference<Timestamp> roleSince;
    private final AtomicReference<?> follower;
    private final AtomicBoolean firstElection;
    /** The counter of open requests to which {@link #suspendElection} has added one. */
    private @Nullable AtomicInteger suspended;
    private int factor = 1;

    @SuppressWarnings("unchecked")
    RatisTimers(RaftServer server, RaftServer.Division division) throws ReflectiveOperationException {
        this.server = server;
        Object role = RatisField.ROLE.read(division);
        roleSince = (AtomicReference<Timestamp>) RatisField.ROLE_SINCE.read(role);
        follower = (AtomicReference<?>) RatisField.FOLLOWER.read(role);
        firstElection = (AtomicBoolean) RatisField.FIRST_ELECTION.read(division);
    }

    /** Otherwise a leader resigns after each pause of its process, even if the others have waited for it. */
    static void stopPauseMonitor(RaftServer server) throws ReflectiveOperationException {
        ((JvmPauseMonitor) RatisField.PAUSE_MONITOR.read(server)).stop();
    }

    /** Ratis does not check the majority of a leader whose role is younger than one timeout. A new role resets that age. */
    void suspendResignation(boolean suspend) {
        roleSince.set(Timestamp.currentTime().addTimeMs(suspend ? FAR_MILLIS : -FAR_MILLIS));
    }

    /** The time since a follower's last vote or message from a leader; 0 in other roles. Ratis publishes it only while it knows a leader. */
    long millisSinceRequest() throws ReflectiveOperationException {
        Object state = follower.get();
        return state == null ? 0 : ((Timestamp) RatisField.FOLLOWER_LAST_REQUEST.read(state)).elapsedTimeMs();
    }

    /** A follower starts no election while it has an open request. A new role has a new counter. */
    void suspendElection(boolean suspend) throws ReflectiveOperationException {
        Object state = follower.get();
        AtomicInteger requests =
                suspend && state != null ? (AtomicInteger) RatisField.FOLLOWER_REQUESTS.read(state) : null;
        if (requests != null) {
            requests.incrementAndGet();
        }
        if (suspended != null) {
            suspended.decrementAndGet();
        }
        suspended = requests;
    }

    /**
     * Multiplies the longest time for which a candidate waits for votes. Ratis reads only the timeouts of its first election anew each time,
     * and uses them until it knows a leader or has voted.
     */
    void lengthenElections(int by) {
        if (by != factor) {
            factor = by;
            RaftSettings.lengthenFirstElection(server.getProperties(), by);
        }
        if (by > 1) {
            firstElection.set(true);
        }
    }
}
