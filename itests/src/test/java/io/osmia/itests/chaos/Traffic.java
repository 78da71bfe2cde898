package io.osmia.itests.chaos;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The faults of the raft messages that enter one machine, or of those that leave it. Thread-safe. */
final class Traffic {

    private static final CompletableFuture<Void> OPEN = CompletableFuture.completedFuture(null);

    private volatile CompletableFuture<Void> open = OPEN;
    private volatile int longestMillis;
    private volatile boolean repeats;

    /** Completes when a message that is sent now may go on. */
    CompletableFuture<Void> pass() {
        int longest = longestMillis;
        return longest == 0 ? open
                : CompletableFuture.allOf(open, new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, ThreadLocalRandom.current().nextInt(longest), TimeUnit.MILLISECONDS));
    }

    boolean repeats() {
        return repeats;
    }

    /** Delays each message by a random time up to this one. */
    void delay(int millis) {
        longestMillis = millis;
    }

    void repeat() {
        repeats = true;
    }

    /** Holds all messages until {@link #release} or {@link #heal}. */
    void hold() {
        open = new CompletableFuture<>();
    }

    void release() {
        open.complete(null);
    }

    void heal() {
        longestMillis = 0;
        repeats = false;
        release();
    }
}
