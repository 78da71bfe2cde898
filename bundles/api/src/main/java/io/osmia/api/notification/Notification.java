package io.osmia.api.notification;

import java.time.Instant;
import java.util.List;

/**
 * One message to a receiver. Names and causes come from users and tasks: escape them for the format of the message.
 *
 * @param cluster the name of the cluster, or its id if it has none
 * @param begun the problems that are new to the receiver or have become critical, the most severe first
 * @param ended the problems that it was told of, and that are over
 * @param lasting the other problems that it was told of
 * @param events the oldest first. At most 200 wait for a receiver, and only in the memory of the leader
 * @param superseded the warnings that it was told of, and that are in {@code begun} as critical problems; they get no end of their own
 */
public record Notification(String cluster, List<Problem> begun, List<Problem> ended, List<Problem> lasting,
        List<Event> events, List<Problem> superseded) {

    /**
     * A change of an object, or the failure of a task.
     *
     * @param kind {@code service}, {@code node}, {@code task}, {@code network}, {@code secret}, {@code config} or {@code volume}
     * @param action {@code create}, {@code update} or {@code remove}
     * @param detail text for people, such as {@code replicas 3 -> 5}; may be empty
     */
    public record Event(Instant time, String kind, String id, String name, String action, String detail) {}

    public Notification {
        begun = List.copyOf(begun);
        ended = List.copyOf(ended);
        lasting = List.copyOf(lasting);
        events = List.copyOf(events);
        superseded = List.copyOf(superseded);
    }

    public Notification(String cluster, List<Problem> begun, List<Problem> ended, List<Problem> lasting,
            List<Event> events) {
        this(cluster, begun, ended, lasting, events, List.of());
    }

    /** Whether it has no news, and only shows that the cluster has a leader. */
    public boolean isPing() {
        return begun.isEmpty() && ended.isEmpty() && events.isEmpty();
    }
}
