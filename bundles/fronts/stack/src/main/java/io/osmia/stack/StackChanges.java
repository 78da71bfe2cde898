package io.osmia.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.stack.internal.deploy.Writer;
import java.util.List;
import java.util.function.Consumer;

/** The changes that bring a cluster to a wanted state, in their order. */
public record StackChanges(List<StackChange> changes) {

    public StackChanges {
        changes = List.copyOf(changes);
    }

    /**
     * Makes the changes. A failing call ends it; a new deployment then has the changes that are left.
     *
     * @param done told after each change
     */
    public void apply(OsmiaClient client, Consumer<StackChange> done) {
        Writer writer = new Writer(client);
        for (StackChange change : changes) {
            writer.write(change);
            done.accept(change);
        }
    }
}
