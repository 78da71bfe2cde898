package io.osmia.transport;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The open calls of one method on the leader, at most one for each node. Thread-safe. */
public final class NodeCallRegistry<C extends NodeCall<?, ?>> {

    public static final Status NOT_LEADING = Status.UNAVAILABLE.withDescription("this manager is no longer the leader");

    // Additions and closing hold this object's lock.
    private final Map<String, C> calls = new ConcurrentHashMap<>();
    private volatile @Nullable Status closed;

    /** Accepts a call in place of its node's former one, in the gRPC handler. After {@link #close} the call is ended. */
    public C add(C call) {
        call.registered(() -> calls.remove(call.nodeId(), call));
        C displaced;
        synchronized (this) {
            displaced = isClosed() ? call : calls.put(call.nodeId(), call);
            notifyAll();
        }
        if (displaced == null) {
            return call;
        }
        if (closed instanceof Status why) {
            displaced.end(why);
        } else {
            displaced.displaced();
        }
        return call;
    }

    public Optional<C> of(String nodeId) {
        return Optional.ofNullable(calls.get(nodeId));
    }

    /** Waits for the node's call; empty after the bound, or when this is closed. */
    public synchronized Optional<C> await(String nodeId, Duration bound) {
        long end = System.nanoTime() + bound.toNanos();
        try {
            while (!isClosed() && !calls.containsKey(nodeId) && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isClosed() ? Optional.empty() : of(nodeId);
    }

    public List<C> all() {
        return List.copyOf(calls.values());
    }

    public boolean isClosed() {
        return closed != null;
    }

    /** Ends all calls, so that the nodes call the next leader. */
    public void close(Status why) {
        synchronized (this) {
            closed = why;
            notifyAll();
        }
        all().forEach(call -> call.end(why));
    }
}
