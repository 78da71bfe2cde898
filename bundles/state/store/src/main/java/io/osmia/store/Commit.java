package io.osmia.store;

import java.util.List;

/**
 * A committed transaction. Watchers and reconcilers get each commit once, in order.
 *
 * @param version its version
 * @param changes in the order in which the transaction made them
 * @param before the state before the transaction
 * @param after the state after the transaction
 */
public record Commit(long version, List<Change<?>> changes, View before, View after) {

    public Commit {
        changes = List.copyOf(changes);
    }
}
