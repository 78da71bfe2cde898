package io.osmia.scheduler.internal;

import com.google.protobuf.Timestamp;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decisions that the scheduler made at once. It may take several transactions to write them, but all get the time of the first
 * one, so that {@link Shadow} knows which belong together (rule 4.4.10).
 */
final class DecisionBatch {

    private @Nullable Timestamp time;

    private DecisionBatch() {}

    static List<Edit> edits(List<Decision> decisions) {
        DecisionBatch look = new DecisionBatch();
        return decisions.stream().map(look::edit).toList();
    }

    private Edit edit(Decision decision) {
        return new Edit() {
            @Override
            public void apply(Tx tx) {
                time = time == null ? tx.now() : time;
                decision.write(tx, time);
            }

            @Override
            public String describe() {
                return decision.describe();
            }
        };
    }
}
