package io.osmia.dispatcher.internal.logs;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.osmia.model.LogMerge;
import io.osmia.model.MissingOutput;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The log request of one client, and the progress of each node. Used by the broker's loop only, except for
 * {@link #client}, {@link #source} and {@link #saw}.
 */
final class LogSubscription {

    /** The progress of one node. */
    enum Part {
        /** The node does not listen yet, but may do so soon. */
        AWAITED,
        PUBLISHING,
        ENDED
    }

    /** Limit of the status text: gRPC puts it into a header, and clients accept 8 kB of headers. */
    private static final int LONGEST_TEXT = 3_000;

    /** How long a subscription waits for a node that does not listen yet, as after a change of the leader. */
    private static final Duration LISTEN_TIMEOUT = Duration.ofSeconds(5);

    private final String id;
    private final LogSelector selector;
    private final LogSubscriptionOptions options;
    private final ClientStream client;
    private final Instant begun;
    private final LogMerge<LogMessage> merge;
    private final Map<String, LogMerge<LogMessage>.Source> sources = new ConcurrentHashMap<>();
    private final Map<String, Part> nodes = new TreeMap<>();
    /** Nodes whose first task came after the subscription began, so that every line is new. */
    private final Set<String> newcomers = new HashSet<>();
    private final Set<String> reasons = new LinkedHashSet<>();
    /** The time of the latest line of each node. */
    private final Map<String, Timestamp> latest = new ConcurrentHashMap<>();
    /** The nodes with lines that have no time. */
    private final Set<String> timeless = ConcurrentHashMap.newKeySet();

    LogSubscription(String id, SubscribeLogsRequest request, ClientStream client, Supplier<Instant> clock) {
        this.id = id;
        this.selector = request.getSelector();
        this.options = request.getOptions();
        this.client = client;
        this.begun = clock.get();
        this.merge = new LogMerge<>(line -> Times.of(line.getTimestamp()), LogMessage::getSerializedSize, clock,
                (lines, sent) -> client.send(SubscribeLogsMessage.newBuilder().addAllMessages(lines).build(), sent));
    }

    String id() {
        return id;
    }

    boolean follows() {
        return options.getFollow();
    }

    ClientStream client() {
        return client;
    }

    /** Until when to wait for nodes that do not listen yet. */
    Instant listenDeadline() {
        return begun.plus(LISTEN_TIMEOUT);
    }

    LogMerge<LogMessage> merge() {
        return merge;
    }

    /** Holds back the lines of others until this node has sent its earlier ones. */
    void await(String nodeId) {
        sources.put(nodeId, merge.source(true));
    }

    /** Takes the lines of the node. Thread-safe. */
    LogMerge<LogMessage>.Source source(String nodeId) {
        return sources.computeIfAbsent(nodeId, _ -> merge.source(false));
    }

    Map<String, Part> nodes() {
        return nodes;
    }

    void missing(String reason) {
        reasons.add(reason);
    }

    /** The tasks whose output may be wanted (rule 9.1.3). */
    List<Task> tasks(View view) {
        List<Task> tasks = new ArrayList<>();
        for (String taskId : selector.getTaskIdsList()) {
            Task task = view.get(Table.TASKS, taskId);
            if (task != null) {
                tasks.add(task);
            }
        }
        for (String serviceId : selector.getServiceIdsList()) {
            view.find(Table.TASKS, By.service(serviceId)).stream()
                    .filter(task -> follows() || hasPrinted(task.getStatus().getState()))
                    .forEach(tasks::add);
        }
        return tasks;
    }

    /**
     * Whether a task in this state may have output. STARTING counts: a container stays in it until it is healthy, and
     * its output says why it is not.
     */
    static boolean hasPrinted(TaskState state) {
        return state.getNumber() >= TaskState.STARTING_VALUE && state != TaskState.REJECTED;
    }

    List<String> nodeIds() {
        return selector.getNodeIdsList();
    }

    boolean isOf(Task task) {
        return selector.getServiceIdsList().contains(task.getServiceId())
                || selector.getTaskIdsList().contains(task.getId());
    }

    void newcomer(String nodeId) {
        newcomers.add(nodeId);
    }

    /** The subscription for a node that has not published yet. */
    SubscriptionMessage message(String nodeId) {
        boolean all = options.getTail() < 0 && newcomers.contains(nodeId);
        return message(all ? options.toBuilder().setTail(0).build() : options);
    }

    /** Whether the node has sent lines without a time; its output during an absence cannot be found later. */
    boolean isTimeless(String nodeId) {
        return timeless.contains(nodeId);
    }

    /**
     * The subscription for a node that was away. It continues after the node's latest line, or with new lines if that
     * line has no time.
     */
    SubscriptionMessage messageAgain(String nodeId) {
        if (isTimeless(nodeId)) {
            return message(options.toBuilder().setTail(-1).build());
        }
        Timestamp last = latest.get(nodeId);
        if (last == null && (options.getTail() != -1 || nodes.get(nodeId) == Part.AWAITED)) {
            return message(nodeId);
        }
        Instant since = last == null ? begun : Times.of(last).plusNanos(1);
        return message(options.toBuilder().setTail(0).setSince(Times.of(since)).build());
    }

    /** Selector and options are always set: a Docker Engine reads both without a check. */
    private SubscriptionMessage message(LogSubscriptionOptions wanted) {
        return SubscriptionMessage.newBuilder().setId(id).setSelector(selector).setOptions(wanted).build();
    }

    /** Records the time of a node's line, to continue there after an absence. Thread-safe. */
    void saw(String nodeId, LogMessage line) {
        if (follows() && line.hasTimestamp()) {
            latest.put(nodeId, line.getTimestamp());
        } else if (follows() && !MissingOutput.is(line)) {
            timeless.add(nodeId);
        }
    }

    /** Whether the stream to the client is complete (rule 9.1.5: never when it follows). */
    boolean isComplete() {
        return !follows() && nodes.values().stream().allMatch(Part.ENDED::equals);
    }

    /** The final status for the client, with the reasons for missing output (rule 9.1.6). */
    Status outcome() {
        if (reasons.isEmpty()) {
            return Status.OK;
        }
        StringBuilder text = new StringBuilder(
                "warning: incomplete log stream. some logs could not be retrieved for the following reasons: ");
        int named = 0;
        for (String reason : reasons) {
            if (text.length() + reason.length() > LONGEST_TEXT) {
                break;
            }
            text.append(named++ == 0 ? "" : ", ").append(reason);
        }
        int more = reasons.size() - named;
        return RefusalCode.LOGS_INCOMPLETE
                .on(Status.UNKNOWN.withDescription(more == 0 ? text.toString() : text + ", and " + more + " more"));
    }
}
