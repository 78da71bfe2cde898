package io.osmia.store.loop;

import io.osmia.store.Tx;

/**
 * A change that a control loop has decided on. The state may have changed since, so the edit reads its objects again
 * inside the transaction, and does nothing when they are gone or no longer need the change.
 */
public interface Edit {

    /** Makes the change. */
    void apply(Tx tx);

    /** The change in a few words, with the ids that it concerns, for a line in the log. */
    String describe();
}
