package io.osmia.tck;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Waiting with a time limit. This is the only place where the tests sleep. */
final class Deadline {

    private static final CountDownLatch NEVER = new CountDownLatch(1);
    private static final long STEP_MILLIS = 20;

    private Deadline() {}

    /**
     * Repeats the question until the answer is as expected, and returns it; at the time limit it fails with the last
     * answer.
     */
    static <T> T until(Duration bound, String what, Callable<T> question, Predicate<? super T> wanted)
            throws Exception {
        long end = System.nanoTime() + bound.toNanos();
        @Nullable T last;
        do {
            last = question.call();
            if (wanted.test(last)) {
                return last;
            }
            pass(Duration.ofMillis(STEP_MILLIS));
        } while (System.nanoTime() < end);
        throw new AssertionError(what + ": not within " + bound + ", but " + last);
    }

    /** Waits until the condition holds. */
    static void until(Duration bound, String what, Callable<Boolean> condition) throws Exception {
        until(bound, what, condition, Boolean::booleanValue);
    }

    /**
     * Sleeps. Only for cases without an event to wait for: an interrupt in the middle of a call, or the running time of
     * a workload.
     */
    static void pass(Duration time) throws InterruptedException {
        boolean ignored = NEVER.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }
}
