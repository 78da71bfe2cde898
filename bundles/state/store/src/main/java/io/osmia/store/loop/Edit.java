package io.osmia.store.loop;

import io.osmia.store.Tx;
import java.util.function.Consumer;

/**
 * A change that a control loop has decided on. The state may have changed since, so the edit reads its objects again
 * inside the transaction, and does nothing when they are gone or no longer need the change.
 */
public interface Edit {

    /** Makes the change. */
    void apply(Tx tx);

    /** The change in a few words, with the ids that it concerns, for a line in the log. */
    String describe();

    /** @param what describes the change if the id follows it, such as "removal of task" */
    static Edit of(String what, String id, Consumer<Tx> change) {
        return new Edit() {
            @Override
            public void apply(Tx tx) {
                change.accept(tx);
            }

            @Override
            public String describe() {
                return what + " " + id;
            }
        };
    }
}
