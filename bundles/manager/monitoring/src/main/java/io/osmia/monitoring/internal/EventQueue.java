package io.osmia.monitoring.internal;

import io.osmia.api.notification.Notification;
import io.osmia.model.Ownership;
import io.osmia.store.Store;
import io.osmia.store.Subscription;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** The latest events that a notifier has not got yet. Not thread-safe, except for {@link #close}. */
public final class EventQueue implements AutoCloseable {

    private static final int MOST = 200;
    private static final int QUEUED_COMMITS = 4_096;

    private final Subscription commits;
    private final Deque<Notification.Event> events = new ArrayDeque<>();

    private final Predicate<String> stacks;

    /** @param stacks selects the events by the stack of their object, which may be empty */
    public EventQueue(Store store, Predicate<String> stacks) {
        this.stacks = stacks;
        commits = store.subscribe("notifier", QUEUED_COMMITS);
    }

    /** All events since the last {@link #clear}. */
    public List<Notification.Event> read(Instant now) {
        try {
            for (int i = 0; i < QUEUED_COMMITS
                    && commits.poll(Duration.ZERO) instanceof Subscription.Committed(var commit); i++) {
                commit.changes().stream()
                        .filter(change -> EventLog.isSelected("", change)
                                && stacks.test(Ownership.stack(Ownership.annotations(change.object()))))
                        .flatMap(change -> Events.of(new EventLog.Item(commit.version(), change, now), commit.after())
                                .stream())
                        .forEach(this::add);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return List.copyOf(events);
    }

    private void add(ClusterEvent event) {
        if (events.size() == MOST) {
            events.removeFirst();
        }
        events.add(new Notification.Event(Times.of(event.getTime()), event.getKind(), event.getId(), event.getName(),
                event.getAction(), event.getDetail()));
    }

    public void clear() {
        events.clear();
    }

    @Override
    public void close() {
        commits.close();
    }
}
