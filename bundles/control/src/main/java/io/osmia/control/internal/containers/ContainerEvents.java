package io.osmia.control.internal.containers;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ContainerEvent;
import io.osmia.wire.osmia.WatchContainersRequest;
import io.osmia.wire.swarmkit.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Merges the events of the engines. Each watch reads the latest events at the pace of its client. Thread-safe. */
final class ContainerEvents {

    private static final int REMEMBERED = 1024;

    // all guarded by this
    private final ContainerEvent[] latest = new ContainerEvent[REMEMBERED];
    private long count;

    /** The number of the next event for each watch. */
    private final Map<ServerCallStreamObserver<ContainerEvent>, Long> watches = new HashMap<>();

    synchronized void add(ContainerEvent event, Node node) {
        latest[(int) (count++ % REMEMBERED)] = event.toBuilder()
                .putAttributes("node.id", node.getId())
                .putAttributes("node.name", node.getDescription().getHostname())
                .putAttributes("node.addr", node.getStatus().getAddr())
                .build();
        List.copyOf(watches.keySet()).forEach(this::send);
    }

    synchronized void watch(WatchContainersRequest request, ServerCallStreamObserver<ContainerEvent> client) {
        client.setOnCancelHandler(() -> forget(client));
        client.setOnReadyHandler(() -> send(client));
        client.onNext(ContainerEvent.getDefaultInstance());
        // The clocks of the nodes differ, so the events are not sorted by time.
        for (long number = Math.max(0, count - REMEMBERED); request.hasSince() && number < count; number++) {
            ContainerEvent event = latest[(int) (number % REMEMBERED)];
            if (!Times.of(event.getTime()).isBefore(Times.of(request.getSince()))) {
                client.onNext(event);
            }
        }
        watches.put(client, count);
    }

    private synchronized void forget(ServerCallStreamObserver<ContainerEvent> client) {
        watches.remove(client);
    }

    private synchronized void send(ServerCallStreamObserver<ContainerEvent> client) {
        long next = watches.getOrDefault(client, count);
        if (count - next > REMEMBERED) {
            forget(client);
            client.onError(Status.OUT_OF_RANGE
                    .withDescription("the client reads the events of containers too slowly").asException());
            return;
        }
        while (next < count && client.isReady()) {
            client.onNext(latest[(int) (next++ % REMEMBERED)]);
        }
        watches.replace(client, next);
    }

    synchronized void close() {
        watches.keySet().forEach(client -> client.onError(ContainerTracker.NOT_LEADING.asException()));
        watches.clear();
    }
}
