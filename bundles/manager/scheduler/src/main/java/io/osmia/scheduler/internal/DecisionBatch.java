package io.osmia.scheduler.internal;

import com.google.protobuf.Timestamp;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of one scheduling round. Writing them may take several transactions, but all get the time stamp of the
 * first, so that {@link Shadow} can tell which belong together (rule 4.4.10).
 */
final class DecisionBatch {

    /** A transaction has a limit in bytes. */
    private static final int MOST_IN_ONE_EDIT = 100;

    private @Nullable Timestamp time;

    /** Whether the present gang is not written. */
    private boolean dropped;
    /** Whether an assignment was dropped. Its room is free after all, so later preemptions could be in vain. */
    private boolean roomLeft;

    private DecisionBatch() {}

    static List<Edit> edits(List<Decision> decisions) {
        DecisionBatch batch = new DecisionBatch();
        List<Edit> edits = new ArrayList<>(decisions.size());
        for (int from = 0, to = 1; from < decisions.size(); from = to++) {
            while (to < decisions.size() && areOfOneGang(decisions.get(from), decisions.get(to))) {
                to++;
            }
            List<Decision> together = decisions.subList(from, to);
            for (int part = 0; part < together.size(); part += MOST_IN_ONE_EDIT) {
                edits.add(batch.edit(together.subList(part, Math.min(part + MOST_IN_ONE_EDIT, together.size())),
                        part == 0 ? together : List.of()));
            }
        }
        return edits;
    }

    private static boolean areOfOneGang(Decision first, Decision next) {
        return first instanceof Decision.Assign one && one.inGang() && next instanceof Decision.Assign other
                && other.inGang() && one.task().getServiceId().equals(other.task().getServiceId());
    }

    /** @param together the decisions that have to be possible first; empty for a later part of a large gang */
    private Edit edit(List<Decision> part, List<Decision> together) {
        return new Edit() {
            @Override
            public void apply(Tx tx) {
                if (!together.isEmpty()) {
                    dropped = together.size() > 1 && !together.stream().allMatch(one -> isPossible(one, tx));
                    roomLeft |= dropped;
                }
                if (!dropped) {
                    part.forEach(decision -> write(decision, tx));
                }
            }

            @Override
            public String describe() {
                return part.getFirst().describe();
            }
        };
    }

    private boolean isPossible(Decision decision, Tx tx) {
        return decision instanceof Decision.Assign assign && (assign.room() == null || !roomLeft)
                && assign.isPossible(tx);
    }

    private void write(Decision decision, Tx tx) {
        time = time == null ? tx.now() : time;
        if (!(decision instanceof Decision.Assign assign)) {
            decision.write(tx, time);
        } else if (assign.room() == null || !roomLeft) {
            roomLeft |= !assign.write(tx, time);
        }
    }
}
