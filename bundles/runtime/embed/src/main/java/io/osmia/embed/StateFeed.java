package io.osmia.embed;

import io.osmia.embed.NodeState.Phase;
import io.osmia.embed.NodeState.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of a node. Listeners get every change in order, on a separate thread, so they cannot delay the node. */
final class StateFeed {

    private static final Logger LOG = LoggerFactory.getLogger(StateFeed.class);

    private final ExecutorService calls =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("osmia-listeners").factory());
    private final ThreadLocal<Boolean> inListener = ThreadLocal.withInitial(() -> false);
    // the following are guarded by this
    private final List<Consumer<NodeState>> listeners = new ArrayList<>();
    private NodeState state = new NodeState(Phase.STARTING, Role.NONE, "", "");
    private boolean wasReady;

    synchronized NodeState state() {
        return state;
    }

    /** Whether the node has failed, or was stopped before it was ready. */
    synchronized boolean isAborted() {
        return !state.failure().isEmpty() || (state.phase() != Phase.STARTING && !wasReady);
    }

    /** The listener gets the present state first. Does nothing after the end. */
    synchronized void listen(Consumer<NodeState> listener) {
        if (state.phase() != Phase.ENDED) {
            listeners.add(listener);
            tell(listener, state);
        }
    }

    /** Does nothing when the node has reached this phase already, so the first failure counts. */
    synchronized void enter(Phase phase, String failure) {
        if (phase.compareTo(state.phase()) > 0) {
            change(new NodeState(phase, phase == Phase.ENDED ? Role.NONE : state.role(), state.id(),
                    failure.isEmpty() ? state.failure() : failure));
        }
    }

    synchronized void role(Role role, String id) {
        if (state.phase() != Phase.ENDED && role != state.role()) {
            change(new NodeState(state.phase(), role, id.isEmpty() ? state.id() : id, state.failure()));
        }
    }

    private synchronized void change(NodeState next) {
        state = next;
        wasReady |= next.phase() == Phase.READY;
        listeners.forEach(listener -> tell(listener, next));
        if (next.phase() == Phase.ENDED) {
            listeners.clear();
            calls.shutdown();
        }
        notifyAll();
    }

    private void tell(Consumer<NodeState> listener, NodeState told) {
        calls.execute(() -> {
            inListener.set(true);
            try {
                listener.accept(told);
            } catch (RuntimeException e) {
                LOG.error("a listener of the node has failed on {}", told, e);
            }
        });
    }

    /** Returns the state as soon as it is the wanted one, or the node has ended, or the time is over. */
    synchronized NodeState await(Predicate<NodeState> wanted, Duration bound) throws InterruptedException {
        long start = System.nanoTime();
        long nanos = TimeUnit.NANOSECONDS.convert(bound);
        while (!wanted.test(state) && state.phase() != Phase.ENDED && System.nanoTime() - start < nanos) {
            TimeUnit.NANOSECONDS.timedWait(this, nanos - (System.nanoTime() - start));
        }
        return state;
    }

    /** Whether all listeners have returned from the last state in time. A listener does not wait for itself. */
    boolean awaitListeners(Duration bound) throws InterruptedException {
        return inListener.get() || calls.awaitTermination(bound.toNanos(), TimeUnit.NANOSECONDS);
    }
}
