package io.osmia.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The replicated object store of this manager. */
public interface Store {

    /** The latest committed state. */
    View view();

    /**
     * Subscribes to the commits after the latest committed state.
     *
     * @param name for logs and health
     * @param capacity how many commits may wait, at least 1
     */
    Subscription subscribe(String name, int capacity);

    /**
     * Runs a transaction. The future completes when the transaction is committed and applied on this manager. If the
     * body changes nothing, there is no log entry, but the result still waits until the state that the body saw is
     * committed.
     *
     * @param term term of the caller's leadership. Fails with LOST_LEADERSHIP when another term is current, and with
     *     OUTCOME_UNKNOWN when the leadership ends while the transaction is in the log but not committed
     * @param body runs once, on the store's writer thread or the caller's. An exception that it throws undoes all its
     *     changes and becomes the result, as soon as the state that the body saw is committed
     */
    <R> CompletableFuture<R> submit(long term, Function<Tx, R> body);

    /**
     * Like {@link #submit}, but waits for the result.
     *
     * @throws StoreException when the store refuses the transaction; exceptions of the body are passed on
     */
    <R> R update(long term, Function<Tx, R> body);

    /**
     * Runs many small changes in as few transactions as the limits of rule 1.2.3 allow (200 changes, 3/4 of the largest
     * entry). Each step is atomic and sees the changes of earlier ones. A refused step is left out and does not affect
     * the others.
     *
     * @return for each step its refusal, or null, in order
     */
    List<@Nullable StoreException> batch(
            long term, List<Consumer<Tx>> steps);
}
