package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.SessionMessage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Tells one agent about its node and the managers. Each message is complete, so only the latest one matters (rule 6.4).
 */
final class SessionStream extends NodeStream {

    private final Sink<SessionMessage> sink;
    private final SessionMessages messages;
    private @Nullable SessionMessage last;
    private boolean changed;
    private boolean replaced;

    SessionStream(String nodeId, String sessionId, Sink<SessionMessage> sink, SessionMessages messages) {
        super(nodeId, sessionId, sink);
        this.sink = sink;
        this.messages = messages;
    }

    /** Sends the current message. Call it once, before anything else. */
    void open(View view) {
        send(view);
    }

    /** Ends this stream, because the agent has opened a new one for the same session. */
    void replace() {
        replaced = true;
    }

    /** Sends the message again although it is unchanged. */
    void repeat() {
        last = null;
        changed = true;
    }

    boolean replaced() {
        return replaced;
    }

    /** Sends the current message, and tells the agent to disconnect (rule 6.2.4). */
    @Override
    Status lastStatus(View view) {
        sink.send(messages.message(view, nodeId(), sessionId()));
        return Status.ABORTED.withDescription("node must disconnect");
    }

    @Override
    void session() {
        changed = true;
    }

    @Override
    void resync(View view) {
        changed = true;
    }

    @Override
    boolean flush(View view, Instant now) {
        if (changed && sink.ready()) {
            changed = false;
            send(view);
        }
        return !changed;
    }

    private void send(View view) {
        SessionMessage message = messages.message(view, nodeId(), sessionId());
        if (!message.equals(last)) {
            last = message;
            sink.send(message);
        }
    }
}
