package io.osmia.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.stack.internal.deploy.Writer;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The changes that bring a cluster to a wanted state, in their order.
 *
 * @param mounts in the Compose reading, a line for each mounted path that says whether it travels or stays
 */
public record StackChanges(List<StackChange> changes, List<String> mounts) {

    public StackChanges {
        changes = List.copyOf(changes);
        mounts = List.copyOf(mounts);
    }

    public StackChanges(List<StackChange> changes) {
        this(changes, List.of());
    }

    /**
     * Makes the changes. It outlasts a change of the leader. Another failure ends it; a new deployment then has the changes that are left.
     *
     * @param done told after each change, on this thread; after a failure, a few later services may have been created too
     */
    public void apply(OsmiaClient client, Consumer<StackChange> done) {
        // Without an id, the removal of the last service also removes the history.
        Writer writer = new Writer(client, changes.stream().allMatch(change -> change.action().equals("remove")) ? ""
                : UUID.randomUUID().toString());
        writer.write(changes, done);
    }
}
