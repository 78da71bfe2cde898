package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.disk.RatisField;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the thread in which Ratis applies the log. If an entry fails while a close already waits for that thread, it spins for ever,
 * and the log could never be opened again.
 */
final class LogApplier {

    private static final Logger LOG = LoggerFactory.getLogger(LogApplier.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    private LogApplier() {}

    /** Returns when the closing thread has ended. */
    static void endWith(RaftServer.Division division, Thread closer) {
        try {
            while (!closer.join(LOOK_EVERY)) {
                Object updater = ((Supplier<?>) RatisField.UPDATER.read(RatisField.SERVER_STATE.read(division))).get();
                if (isAwaited(updater) && RatisField.UPDATER_STATE.read(updater).toString().equals("EXCEPTION")) {
                    Method stop = updater.getClass().getDeclaredMethod("stop");
                    stop.setAccessible(true);
                    stop.invoke(updater);
                }
            }
        } catch (ReflectiveOperationException e) {
            LOG.warn("raft: this version of Ratis applies the log in an unknown way: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failed thread that no close waits for closes Ratis itself. If it were stopped before, it would wait for its own end. */
    private static boolean isAwaited(Object updater) throws ReflectiveOperationException {
        return ((AtomicReference<?>) RatisField.UPDATER_STOP_INDEX.read(updater)).get() != null;
    }
}
