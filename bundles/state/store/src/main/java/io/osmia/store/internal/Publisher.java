package io.osmia.store.internal;

import io.osmia.store.Commit;
import io.osmia.store.Subscription;
import io.osmia.store.View;
import java.util.ArrayList;
import java.util.List;

/** The committed state and its subscribers. Thread-safe; {@link #committed} takes no lock. */
public final class Publisher implements AutoCloseable {

    private final Object lock = new Object();
    // guarded by lock
    private final List<SubscriberQueue> feeds = new ArrayList<>();
    private boolean closed;
    // written under lock
    private volatile State committed = State.EMPTY;

    public State committed() {
        return committed;
    }

    /** Publishes the state after a commit and passes the commit to all subscribers. */
    public void publish(Commit commit, State after) {
        synchronized (lock) {
            committed = after;
            for (SubscriberQueue feed : feeds) {
                feed.offer(commit);
            }
        }
    }

    /** Replaces the committed state; subscribers get a resync. */
    public void replace(State state) {
        synchronized (lock) {
            committed = state;
            for (SubscriberQueue feed : feeds) {
                feed.offerResync(state);
            }
        }
    }

    public Subscription subscribe(String name, int capacity) {
        synchronized (lock) {
            View start = committed;
            SubscriberQueue feed = new SubscriberQueue(name, start, capacity, this);
            if (closed) {
                feed.close();
            } else {
                feeds.add(feed);
            }
            return feed;
        }
    }

    void remove(SubscriberQueue feed) {
        synchronized (lock) {
            feeds.remove(feed);
        }
    }

    /** Closes all subscriptions; later ones are closed from the start. */
    @Override
    public void close() {
        List<SubscriberQueue> all;
        synchronized (lock) {
            closed = true;
            all = List.copyOf(feeds);
        }
        all.forEach(SubscriberQueue::close);
    }
}
