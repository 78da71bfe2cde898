package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.osmia.store.Change;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All open streams, by node, and those with something to send. */
final class Streams {

    private final Map<String, List<NodeStream>> byNode = new LinkedHashMap<>();
    private final Map<Sink<?>, NodeStream> bySink = new IdentityHashMap<>();
    private final Set<NodeStream> waiting = new LinkedHashSet<>();

    void add(NodeStream stream) {
        byNode.computeIfAbsent(stream.nodeId(), id -> new ArrayList<>()).add(stream);
        bySink.put(stream.sink(), stream);
    }

    /** Removes and returns the stream that writes to this sink; null when it has ended already. */
    @Nullable
    NodeStream remove(Sink<?> sink) {
        NodeStream stream = bySink.remove(sink);
        if (stream == null) {
            return null;
        }
        stream.release();
        waiting.remove(stream);
        byNode.computeIfPresent(stream.nodeId(), (id, list) -> {
            list.remove(stream);
            return list.isEmpty() ? null : list;
        });
        return stream;
    }

    /** The node has opened a new stream for its current session. */
    void replaceSession(String nodeId) {
        for (NodeStream stream : byNode.getOrDefault(nodeId, List.of())) {
            if (stream instanceof SessionStream session) {
                session.replace();
            }
        }
    }

    /** Repeats the node's session message. A machine that has rebooted answers with a reset, which ends its stale stream. */
    void probe(String nodeId) {
        tell(nodeId, stream -> {
            if (stream instanceof SessionStream session) {
                session.repeat();
            }
        });
    }

    /** This stream may have something to send. */
    void wake(NodeStream stream) {
        if (bySink.get(stream.sink()) == stream) {
            waiting.add(stream);
        }
    }

    /** A task changed. */
    void task(Change<Task> change, View after) {
        tell(change.object().getNodeId(), stream -> stream.task(change, after));
    }

    private void tell(String nodeId, Consumer<NodeStream> news) {
        for (NodeStream stream : byNode.getOrDefault(nodeId, List.of())) {
            news.accept(stream);
            waiting.add(stream);
        }
    }

    /** A volume changed. */
    void volume(Change<Volume> change, View after) {
        Set<String> nodes = new LinkedHashSet<>();
        change.object().getPublishStatusList().forEach(status -> nodes.add(status.getNodeId()));
        if (change.former() != null) {
            change.former().getPublishStatusList().forEach(status -> nodes.add(status.getNodeId()));
        }
        nodes.forEach(nodeId -> tell(nodeId, stream -> stream.volume(change, after)));
    }

    /** Data that all session messages contain has changed. */
    void session() {
        byNode.keySet().forEach(this::session);
    }

    /** The node changed. */
    void session(String nodeId) {
        tell(nodeId, NodeStream::session);
    }

    void resync(View view) {
        byNode.keySet().forEach(nodeId -> tell(nodeId, stream -> stream.resync(view)));
    }

    void flush(View view, Instant now) {
        for (Iterator<NodeStream> each = waiting.iterator(); each.hasNext();) {
            if (each.next().flush(view, now)) {
                each.remove();
            }
        }
    }

    /** When a waiting message is due even without another event. */
    @Nullable
    Instant deadline() {
        Instant earliest = null;
        for (NodeStream stream : waiting) {
            earliest = Earliest.of(earliest, stream.deadline());
        }
        return earliest;
    }

    /** Ends all streams of the node. */
    void end(String nodeId, Status status) {
        List<NodeStream> list = byNode.remove(nodeId);
        if (list != null) {
            list.forEach(stream -> {
                waiting.remove(stream);
                bySink.remove(stream.sink());
            });
            list.forEach(stream -> stream.end(status));
        }
    }

    /** Ends all streams. */
    void stop(View view) {
        byNode.values().forEach(list -> list.forEach(stream -> stream.end(stream.lastStatus(view))));
        byNode.clear();
        bySink.clear();
        waiting.clear();
    }
}
