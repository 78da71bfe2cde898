package io.osmia.roles;

import java.util.concurrent.CompletableFuture;

/**
 * Lets a read wait until this manager's store is recent enough. Both futures fail when there is no leader for too long.
 */
public interface ReadBarrier {

    /** Completes when the store contains everything that was committed in the cluster before this call. */
    CompletableFuture<Void> linearizable();

    /** Completes when the store has reached this version; at once if it has already. */
    CompletableFuture<Void> reached(long version);
}
