package io.osmia.agent.internal.session;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listeners that receive messages one after the other. Except for {@link #later}, call the methods only in a task given
 * to {@code later}.
 */
final class Subscribers<L> {

    private static final Logger LOG = LoggerFactory.getLogger(Subscribers.class);

    private final String what;
    private final Executor oneByOne;
    private final List<L> all = new CopyOnWriteArrayList<>();

    /**
     * @param what subject of the messages, for the log
     * @param oneByOne runs tasks one after the other
     */
    Subscribers(String what, Executor oneByOne) {
        this.what = what;
        this.oneByOne = oneByOne;
    }

    /** Queues a task behind all earlier ones. Ignored once the agent has ended. */
    void later(Runnable step) {
        try {
            oneByOne.execute(step);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent has ended; {} is not passed to its listeners", what);
        }
    }

    void add(L listener) {
        all.add(listener);
    }

    /** Whether the listener was subscribed. */
    boolean remove(L listener) {
        return all.remove(listener);
    }

    void tell(Consumer<L> message) {
        all.forEach(listener -> tell(listener, message));
    }

    /** A listener that fails must not keep the others from receiving the message. */
    void tell(L listener, Consumer<L> message) {
        try {
            message.accept(listener);
        } catch (RuntimeException e) {
            LOG.error("{} failed on {}", listener.getClass().getName(), what, e);
        }
    }
}
