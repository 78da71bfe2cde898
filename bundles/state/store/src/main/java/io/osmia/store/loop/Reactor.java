package io.osmia.store.loop;

import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The logic of a control loop: reacts to commits and to the passing of time. All calls come from one thread, one at a
 * time, so a reactor needs no synchronization. Tests call it directly with a virtual clock.
 *
 * <p>The times that it gets are from a {@linkplain io.osmia.roles.Clock#steady monotonic clock}: use them for measuring
 * durations only. Time stamps for stored objects come from the {@linkplain io.osmia.store.Tx#now transaction}.
 */
public interface Reactor {

    /**
     * The tables that the loop reacts to. Commits that change none of them may be delivered late, together with others.
     */
    default Set<Table<?>> tables() {
        return Set.copyOf(Table.ALL);
    }

    /**
     * Initializes the loop from a state: at the start, and again after a resync. Must discard all state derived before.
     */
    void start(View view, Instant now);

    /** One commit. */
    void commit(Commit commit, Instant now);

    /** Called after each round of deliveries, and when {@link #deadline} is reached. This is where the loop acts. */
    void tick(Instant now);

    /** Latest time for the next call of {@link #tick} if there is no commit; null for never. */
    @Nullable
    Instant deadline();
}
