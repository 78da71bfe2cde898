package io.osmia.raft.internal.members;

import io.osmia.roles.MembershipException;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this member's addresses into the raft configuration when they have changed, and retries until that succeeds.
 * Only the leader can do so; other members ask it to. Runs on a thread of its own.
 */
public final class AddressAnnouncer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AddressAnnouncer.class);

    private final BooleanSupplier due;
    private final Runnable announce;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("raft-announce").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /**
     * @param due whether this manager leads, and the configuration does not have its addresses
     * @param announce writes the addresses, or throws a {@link MembershipException}
     * @param every time between two checks whether it is due
     */
    public AddressAnnouncer(BooleanSupplier due, Runnable announce, Duration every) {
        this.due = due;
        this.announce = announce;
        thread.scheduleWithFixedDelay(this::look, every.toMillis(), every.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Checks at once whether the addresses have to be announced. */
    public void now() {
        thread.execute(this::look);
    }

    private void look() {
        try {
            if (due.getAsBoolean()) {
                announce.run();
            }
        } catch (RuntimeException e) {
            // Only logged: the timer would not run this task again after an exception.
            LOG.warn("raft: this manager's addresses were not written to the raft configuration: {}", e.getMessage());
        }
    }

    /** Begins no further announcement; an announcement in progress continues. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
