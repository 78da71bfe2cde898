package io.osmia.store.loop;

import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The logic of a control loop: commits tell it which objects changed, and it computes edits from a state of the store
 * and the time. It cannot write to the store, so a dry run is a call of {@link #decide}; {@link Reconciliation} writes
 * the edits. All calls come from one thread, with the times of a monotonic clock, as for a {@link Reactor}.
 */
public interface Reconciler {

    /** The tables whose changes it acts on. */
    Set<Table<?>> tables();

    /**
     * Initializes from a state and discards all derived data: at the start, after a resync, and after a failed write.
     */
    void start(View view, Instant now);

    /** One commit. */
    void commit(Commit commit, Instant now);

    /** The edits that the latest state calls for. */
    Result decide(View view, Instant now);

    /**
     * Called after the last decision was written.
     *
     * @param view a state with all of its edits, except those that found their objects changed
     */
    default void written(View view, Instant now) {}

    /** When {@link #decide} must be called at the latest without any commit; null for never. */
    @Nullable
    Instant deadline();
}
