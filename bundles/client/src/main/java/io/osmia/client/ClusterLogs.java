package io.osmia.client;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.logs.SeenLines;
import io.osmia.model.MissingOutput;
import io.osmia.model.TaskFacts;
import io.osmia.wire.KnownTexts;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** Reads the output of tasks on all nodes from the leader's log broker (rule 9.1). */
final class ClusterLogs {

    private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** Longer than the orchestrator takes to replace a task, and than the last lines take to arrive. */
    private static final Duration OVER = Duration.ofSeconds(5);

    /** Attempts to reopen a broken stream, one each second; an election of a leader needs several. */
    private static final int ATTEMPTS = 30;

    /** A stream that has lasted this long resets the count of attempts. */
    private static final Duration WORKED = Duration.ofSeconds(20);

    private final OsmiaClient client;
    private final LogQuery query;
    private final LogsGrpc.LogsBlockingStub broker;
    private final ReadLogsRequest request;
    /** Moves to the present when a stream of only new lines has begun, so that the next one continues from there. */
    private Instant since;
    private final SeenLines seen = new SeenLines();
    private boolean heard;
    private boolean begunOnce;

    ClusterLogs(OsmiaClient client, LogQuery query) {
        this.client = client;
        this.query = query;
        this.broker = LogsGrpc.newBlockingStub(client.channel());
        this.request = query.request();
        this.since = query.since();
    }

    /** Whether the leader's log broker answers. The probe selects no tasks, which a broker refuses. */
    boolean isAvailable() {
        try {
            return client.retry(() -> broker.subscribeLogs(SubscribeLogsRequest.getDefaultInstance()).hasNext());
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT;
        }
    }

    void read() {
        if (request.getFollow()) {
            follow();
        } else {
            readToEnd();
        }
    }

    private void readToEnd() {
        try {
            Iterator<SubscribeLogsMessage> messages = broker.subscribeLogs(subscription(false));
            while (messages.hasNext()) {
                for (LogMessage message : messages.next().getMessagesList()) {
                    take(message);
                }
            }
        } catch (StatusRuntimeException e) {
            if (!RefusalCode.LOGS_INCOMPLETE.is(e)) {
                throw e;
            }
            query.tasks(); // the listener may want to replace ids in the reason by names
            for (String reason : KnownTexts.logGaps(String.valueOf(e.getStatus().getDescription()))) {
                query.listener().gap(new LogGap.Reported(reason));
            }
        }
    }

    private SubscribeLogsRequest subscription(boolean follow) {
        LogSubscriptionOptions.Builder options = LogSubscriptionOptions.newBuilder().setFollow(follow);
        Instant from = seen.hasTimeless() ? since : seen.since(since);
        if (from.isAfter(Instant.EPOCH)) {
            options.setSince(Times.of(from));
        }
        // Rule 9.1.10: -1 is for new lines only.
        if (seen.hasTimeless()) {
            options.setTail(-1);
        } else if (request.getOnlyNew()) {
            options.setTail(begunOnce ? 0 : -1);
            since = begunOnce ? since : Collections.max(List.of(since, client.now()));
            begunOnce = true;
        } else if (!heard && request.getTail() > 0) {
            options.setTail(-1L - request.getTail());
        }
        return SubscribeLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder()
                        .addAllServiceIds(request.getServiceIdsList())
                        .addAllTaskIds(request.getTaskIdsList()))
                .setOptions(options)
                .build();
    }

    /** Passes a message on to the listener. Returns false if the listener wants no more lines. */
    private boolean take(LogMessage message) {
        heard = true;
        if (MissingOutput.is(message)) {
            query.listener().gap(gap(text(message).toStringUtf8(), message.getContext().getNodeId()));
            return true;
        }
        LogLine.Builder copy = LogLine.newBuilder()
                .setTaskId(message.getContext().getTaskId())
                .setNodeId(message.getContext().getNodeId())
                .setStreamValue(message.getStreamValue())
                .setData(text(message));
        if (message.hasTimestamp()) {
            copy.setTimestamp(message.getTimestamp());
        }
        return !seen.isNew(message) || query.deliver(copy.build());
    }

    private LogGap gap(String text, String nodeId) {
        if (text.equals(MissingOutput.unavailable(nodeId))) {
            return new LogGap.NodeDown(nodeId);
        }
        if (KnownTexts.lacksTimes(text)) {
            return new LogGap.NoTimestamps();
        }
        query.tasks(); // the listener may want to replace ids in the reason by names
        return new LogGap.Reported(text);
    }

    /** The data without its line end. */
    private static ByteString text(LogMessage message) {
        ByteString data = message.getData();
        return data.endsWith(LINE_END) ? data.substring(0, data.size() - 1) : data;
    }

    /** Returns once no task is alive and no line arrives, or when the listener wants no more lines. */
    private void follow() {
        Instant quiet = client.now();
        Instant nextLook = quiet;
        Instant begun = quiet;
        int attempts = ATTEMPTS;
        LogFeed feed = LogFeed.begin(broker, subscription(true));
        try {
            while (client.now().isBefore(quiet.plus(OVER))) {
                if (!client.now().isBefore(nextLook)) {
                    List<Task> tasks = query.tasks();
                    nextLook = client.now().plus(BETWEEN_LOOKS);
                    quiet = tasks.stream().anyMatch(TaskFacts::isAlive) ? client.now() : quiet;
                }
                switch (feed.poll()) {
                    case null -> client.sleep(PAUSE);
                    case LogFeed.Item.Lines(List<LogMessage> lines) -> {
                        for (LogMessage line : lines) {
                            if (!take(line)) {
                                return;
                            }
                        }
                        quiet = client.now();
                    }
                    case LogFeed.Item.Broken(StatusRuntimeException why) -> {
                        attempts = client.now().isAfter(begun.plus(WORKED)) ? ATTEMPTS : attempts - 1;
                        if (attempts == 0) {
                            throw why;
                        }
                        feed.close();
                        feed = next();
                        begun = client.now();
                        quiet = begun;
                    }
                }
            }
        } finally {
            feed.close();
        }
    }

    /** Opens a new stream after a pause. It resumes after the lines that were delivered. */
    private LogFeed next() {
        client.sleep(BETWEEN_LOOKS);
        seen.again();
        if (seen.hasTimeless()) {
            query.listener().gap(new LogGap.Reconnected());
        }
        return LogFeed.begin(broker, subscription(true));
    }
}
