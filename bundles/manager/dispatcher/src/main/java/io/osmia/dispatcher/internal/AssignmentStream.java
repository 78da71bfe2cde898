package io.osmia.dispatcher.internal;

import io.osmia.secrets.SecretValues;
import io.osmia.store.Change;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends one agent its assignments (rule 6.9). */
final class AssignmentStream extends NodeStream {

    private final Sink<AssignmentsMessage> sink;
    private final AssignmentSet set;
    private final Pace pace;
    private boolean begun;

    /**
     * @param wake called with this stream when it may have something to send
     */
    AssignmentStream(
            String nodeId,
            String sessionId,
            Sink<AssignmentsMessage> sink,
            Pace pace,
            SecretValues values,
            Consumer<NodeStream> wake) {
        super(nodeId, sessionId, sink);
        this.sink = sink;
        this.pace = pace;
        this.set = new AssignmentSet(nodeId, values, () -> wake.accept(this));
    }

    /** Sends the complete set, as soon as it has its secrets from drivers. Call it once, before anything else. */
    void open(View view) {
        set.begin(view);
        begin();
    }

    private void begin() {
        if (!begun && set.ready()) {
            begun = true;
            sink.send(set.complete());
        }
    }

    @Override
    void task(Change<Task> change, View after) {
        set.change(change, after);
    }

    @Override
    void volume(Change<Volume> change, View after) {
        set.volume(change, after);
    }

    @Override
    void resync(View view) {
        set.resync(view);
    }

    @Override
    boolean flush(View view, Instant now) {
        begin();
        if (!begun) {
            return true;
        }
        int waiting = set.waiting();
        if (sink.ready() && pace.due(waiting, now)) {
            set.incremental().ifPresent(sink::send);
            pace.went(waiting, now);
        }
        return set.waiting() == 0;
    }

    @Override
    void release() {
        set.close();
    }

    @Override
    @Nullable
    Instant deadline() {
        return begun && sink.ready() ? pace.next(set.waiting()) : null;
    }
}
