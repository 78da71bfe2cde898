package io.osmia.scheduler.internal;

import com.google.protobuf.Timestamp;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of one scheduling round. Writing them may take several transactions, but all get the time stamp of the
 * first, so that {@link Shadow} can tell which belong together (rule 4.4.10).
 */
final class DecisionBatch {

    private @Nullable Timestamp time;
    /** Whether an assignment was dropped. Its room is free after all, so later preemptions could be in vain. */
    private boolean roomLeft;

    private DecisionBatch() {}

    static List<Edit> edits(List<Decision> decisions) {
        DecisionBatch batch = new DecisionBatch();
        return decisions.stream().map(batch::edit).toList();
    }

    private Edit edit(Decision decision) {
        return new Edit() {
            @Override
            public void apply(Tx tx) {
                time = time == null ? tx.now() : time;
                if (!(decision instanceof Decision.Assign assign)) {
                    decision.write(tx, time);
                } else if (assign.room() == null || !roomLeft) {
                    roomLeft |= !assign.write(tx, time);
                }
            }

            @Override
            public String describe() {
                return decision.describe();
            }
        };
    }
}
