package io.osmia.store;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commits after a given state, without gaps or repetitions. The queue is bounded: a subscriber that falls behind
 * gets one {@link Resync} in place of the commits that it missed.
 */
public interface Subscription extends AutoCloseable {

    /** The state before the first delivery. */
    View start();

    /** The next delivery; null when none arrived in time or {@link #wake} was called. */
    @Nullable
    Delivery poll(Duration timeout) throws InterruptedException;

    /**
     * Limits which commits wake a waiting {@link #poll}: only those that change one of these tables. Other commits are
     * delivered together with the next one that does, or when many have accumulated. This saves waking a thread for
     * each commit, which costs more than the commit itself.
     */
    void wakeFor(Set<Table<?>> tables);

    /** Lets a removal from one of these tables wake a waiting {@link #poll}, whatever {@link #wakeFor} says. */
    void wakeForRemovals(Set<Table<?>> tables);

    /** Makes the current or the next {@link #poll} return at once. */
    void wake();

    /** Ends the subscription; a waiting poll returns {@link Closed}. */
    @Override
    void close();

    /** An item of the subscription. */
    sealed interface Delivery {}

    /** One commit. */
    record Committed(Commit commit) implements Delivery {}

    /** Commits were skipped, or a snapshot has replaced the state: start again from this state. */
    record Resync(View view) implements Delivery {}

    /** The subscription or the store is closed; nothing follows. */
    record Closed() implements Delivery {}
}
