package io.osmia.dispatcher.internal.logs;

import io.grpc.Status;
import io.osmia.dispatcher.internal.Sink;
import io.osmia.dispatcher.internal.logs.LogSubscription.Part;
import io.osmia.model.FeatureLevel;
import io.osmia.model.MissingOutput;
import io.osmia.model.TaskFacts;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogContext;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the log subscriptions of clients with the nodes of their tasks (rule 9.1). The output itself does not pass
 * here: {@link PublishLogsObserver} gives it to the {@link ClientStream}. All methods run on the thread of its loop, except for
 * {@link #subscription}.
 */
final class Broker implements Reactor {

    static final Status STOPPED = Status.ABORTED.withDescription("broker is not running");
    private static final Status DROPPED =
            Status.ABORTED.withDescription("the node has opened a newer log connection, or is down; reconnect");

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    private final Map<String, SubscriptionListener> listeners = new LinkedHashMap<>();
    private final Set<SubscriptionListener> waiting = new LinkedHashSet<>();
    private final Map<String, LogSubscription> subscriptions = new ConcurrentHashMap<>();
    private final Supplier<Instant> clock;
    private View view;
    private Instant nextCheck = Instant.EPOCH;

    Broker(View view, Supplier<Instant> clock) {
        this.view = view;
        this.clock = clock;
    }

    /** The subscription with this id. Thread-safe. */
    Optional<LogSubscription> subscription(String id) {
        return Optional.ofNullable(subscriptions.get(id));
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.NODES, Table.TASKS);
    }

    @Override
    public void start(View from, Instant now) {
        view = from;
        List.copyOf(listeners.keySet()).stream().filter(this::isAway).forEach(this::drop);
        for (LogSubscription subscription : subscriptions.values()) {
            if (subscription.follows()) {
                subscription.tasks(view).forEach(task -> appeared(subscription, task));
            }
        }
    }

    /**
     * Starts the subscription of a client.
     *
     * @param latest the current state of the store, which contains the client's own earlier writes
     */
    void subscribe(String id, SubscribeLogsRequest request, ClientStream client, View latest) {
        if (client.isOver()) {
            return; // the client has cancelled already, so no later message would remove the subscription
        }
        LogSubscription subscription = new LogSubscription(id, request, client, clock);
        subscriptions.put(id, subscription);
        Set<String> nodes = new LinkedHashSet<>(subscription.nodeIds());
        for (Task task : subscription.tasks(latest)) {
            if (!task.getNodeId().isEmpty()) {
                nodes.add(task.getNodeId());
            } else if (TaskFacts.isWanted(task)) { // a task that was given up before it had a node has no output
                subscription.missing("task " + task.getId() + " has not been scheduled");
            }
        }
        nodes.stream().filter(this::sortsItsLines).forEach(subscription::await);
        nodes.forEach(nodeId -> begin(subscription, nodeId));
        endIfComplete(subscription);
    }

    private void begin(LogSubscription subscription, String nodeId) {
        SubscriptionListener listener = listeners.get(nodeId);
        if (listener != null) {
            subscription.nodes().put(nodeId, Part.PUBLISHING);
            listener.begin(subscription.message(nodeId));
            waiting.add(listener);
        } else if (isAway(nodeId)) {
            // If the client follows, a node that returns gets the subscription then.
            subscription.nodes().put(nodeId, Part.ENDED);
            subscription.missing(MissingOutput.unavailable(nodeId));
            subscription.source(nodeId).release();
            reportDown(subscription, nodeId);
        } else {
            subscription.nodes().put(nodeId, Part.AWAITED);
        }
    }

    /** Other agents, such as Docker's, neither sort their lines nor say when they have caught up. */
    private boolean sortsItsLines(String nodeId) {
        Node node = view.get(Table.NODES, nodeId);
        return node != null && FeatureLevel.of(node) >= FeatureLevel.CURRENT;
    }

    /** A stream that follows has no final status, so it gets a line in the name of a task. Stock clients need one, and a time. */
    private void reportDown(LogSubscription subscription, String nodeId) {
        if (!subscription.follows()) {
            return;
        }
        subscription.tasks(view).stream()
                .filter(task -> task.getNodeId().equals(nodeId)
                        && LogSubscription.hasPrinted(task.getStatus().getState()))
                .findFirst()
                .map(task -> LogContext.newBuilder().setNodeId(nodeId).setServiceId(task.getServiceId())
                        .setTaskId(task.getId()).build())
                .ifPresent(context -> subscription.client().send(SubscribeLogsMessage.newBuilder()
                        .addMessages(MissingOutput.message(context, MissingOutput.unavailable(nodeId)).toBuilder()
                                .setTimestamp(Times.of(clock.get())))
                        .build(), () -> {}));
    }

    private boolean isAway(String nodeId) {
        Node node = view.get(Table.NODES, nodeId);
        return node == null || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    /** Ends a subscription whose client has gone. */
    void unsubscribe(String id) {
        LogSubscription subscription = subscriptions.remove(id);
        if (subscription != null) {
            close(subscription);
        }
    }

    private void close(LogSubscription subscription) {
        for (String nodeId : subscription.nodes().keySet()) {
            SubscriptionListener listener = listeners.get(nodeId);
            if (listener != null) {
                listener.end(subscription.id());
                waiting.add(listener);
            }
        }
    }

    private void endIfComplete(LogSubscription subscription) {
        if (subscription.isComplete() && subscriptions.remove(subscription.id()) != null) {
            subscription.client().end(subscription.outcome());
            close(subscription);
        }
    }

    /** Registers a node's stream for subscriptions, and sends it those that concern it (rule 9.1.8). */
    void listen(String nodeId, Sink<SubscriptionMessage> sink) {
        drop(nodeId);
        SubscriptionListener listener = new SubscriptionListener(sink);
        listeners.put(nodeId, listener);
        waiting.add(listener);
        for (LogSubscription subscription : subscriptions.values()) {
            Part part = subscription.nodes().get(nodeId);
            if (part == Part.AWAITED || (part != null && subscription.follows())) {
                listener.begin(subscription.messageAgain(nodeId));
                subscription.nodes().put(nodeId, Part.PUBLISHING);
                if (subscription.isTimeless(nodeId)) {
                    subscription.client().send(gap(nodeId), () -> {});
                }
            }
        }
    }

    private static SubscribeLogsMessage gap(String nodeId) {
        return SubscribeLogsMessage.newBuilder()
                .addMessages(MissingOutput.message(
                        LogContext.newBuilder().setNodeId(nodeId).build(),
                        "lines without a time that were printed while node " + nodeId + " was away"))
                .build();
    }

    /** The node has ended its stream. */
    void gone(String nodeId, Sink<SubscriptionMessage> sink) {
        SubscriptionListener listener = listeners.get(nodeId);
        if (listener != null && listener.sink() == sink) {
            drop(nodeId);
        }
    }

    private void drop(String nodeId) {
        SubscriptionListener listener = listeners.remove(nodeId);
        if (listener != null) {
            waiting.remove(listener);
            listener.sink().end(DROPPED);
            subscriptions.values().forEach(subscription -> lost(subscription, nodeId));
        }
    }

    /** Records that the node's output is missing from the subscription, unless the node had finished (rule 9.1.7). */
    private void lost(LogSubscription subscription, String nodeId) {
        Part part = subscription.nodes().get(nodeId);
        if (part == Part.AWAITED) {
            ended(subscription, nodeId, MissingOutput.unavailable(nodeId));
        } else if (part == Part.PUBLISHING) {
            ended(subscription, nodeId, "node " + nodeId + " disconnected unexpectedly");
        }
    }

    /**
     * Records that a node has finished publishing.
     *
     * @param reason why output is missing; empty when it is complete
     */
    void ended(LogSubscription subscription, String nodeId, String reason) {
        if (subscription.nodes().replace(nodeId, Part.ENDED) != null) {
            subscription.source(nodeId).release();
            if (!reason.isEmpty()) {
                subscription.missing(reason);
            }
            endIfComplete(subscription);
        }
    }

    @Override
    public void commit(Commit commit, Instant now) {
        view = commit.after();
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Node node && isAway(node.getId())) {
                nodeFailed(node.getId(), change.former() instanceof Node former ? former : null);
            } else if (change.object() instanceof Task task && change.kind() != Change.Kind.REMOVE) {
                subscriptions.values().stream()
                        .filter(subscription -> subscription.follows() && subscription.isOf(task))
                        .forEach(subscription -> appeared(subscription, task));
            }
        }
    }

    /**
     * Drops a node that has gone DOWN or was removed, since the stream of a machine without power stays open for a long
     * time. Only the change to DOWN counts: a node that has just returned may listen before the store has it as READY.
     */
    private void nodeFailed(String nodeId, @Nullable Node former) {
        if (former == null || former.getStatus().getState() != NodeStatus.State.DOWN
                || view.get(Table.NODES, nodeId) == null) {
            drop(nodeId);
            for (LogSubscription subscription : subscriptions.values()) {
                lost(subscription, nodeId);
                reportDown(subscription, nodeId);
            }
        }
    }

    /** Extends a following subscription to the node of this task, if it is a new one (rule 9.1.5). */
    private void appeared(LogSubscription subscription, Task task) {
        if (!task.getNodeId().isEmpty() && !subscription.nodes().containsKey(task.getNodeId())) {
            subscription.newcomer(task.getNodeId());
            begin(subscription, task.getNodeId());
        }
    }

    @Override
    public void tick(Instant now) {
        for (LogSubscription subscription : List.copyOf(subscriptions.values())) {
            if (!now.isBefore(subscription.listenDeadline())) {
                awaited(subscription).forEach(nodeId -> lost(subscription, nodeId));
            }
            subscription.merge().releaseSilent();
        }
        nextCheck = now.plus(BETWEEN_CHECKS);
        waiting.removeIf(SubscriptionListener::flush);
    }

    private static List<String> awaited(LogSubscription subscription) {
        return subscription.nodes().entrySet().stream()
                .filter(node -> node.getValue() == Part.AWAITED)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public @Nullable Instant deadline() {
        Stream<Instant> forSilence = subscriptions.values().stream()
                .filter(subscription -> subscription.merge().isWaiting()).map(_ -> nextCheck);
        Stream<Instant> forListeners = subscriptions.values().stream()
                .filter(subscription -> !awaited(subscription).isEmpty()).map(LogSubscription::listenDeadline);
        return Stream.concat(forSilence, forListeners)
                .min(Instant::compareTo)
                .orElse(null);
    }

    void stop() {
        subscriptions.values().forEach(subscription -> subscription.client().end(STOPPED));
        subscriptions.clear();
        listeners.values().forEach(listener -> listener.sink().end(STOPPED));
        listeners.clear();
        waiting.clear();
    }
}
