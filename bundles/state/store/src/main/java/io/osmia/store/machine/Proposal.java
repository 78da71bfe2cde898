package io.osmia.store.machine;

import io.osmia.wire.osmia.Transaction;

/**
 * A transaction that was validated against the tentative head and is waiting for its commit.
 *
 * @param version its version; 0 when nothing was changed, so that there is nothing to replicate
 * @param transaction the log entry; empty when nothing was changed
 * @param result the return value of the transaction's body
 */
public record Proposal<R>(long version, Transaction transaction, R result) {

    /** Whether there is something to replicate. */
    public boolean changes() {
        return version != 0;
    }
}
