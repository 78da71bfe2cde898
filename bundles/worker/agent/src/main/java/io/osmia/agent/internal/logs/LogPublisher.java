package io.osmia.agent.internal.logs;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusException;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.OutputReading;
import io.osmia.agent.internal.task.Worker;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.model.MissingOutput;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogBrokerGrpc.LogBrokerStub;
import io.osmia.wire.swarmkit.LogContext;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogStream;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the output of this node's tasks for one subscription, until the output ends or this is closed. */
final class LogPublisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogPublisher.class);

    private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

    /** How often a following subscription checks for new tasks. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    /** Pause before a following subscription retries an unavailable executor or engine. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final String nodeId;
    private final Worker worker;
    private final ExecutorRegistry executors;
    private final LogSelector selector;
    private final LogSubscriptionOptions options;
    private final PublishLogsCall publishCall;
    private final Thread thread;

    private LogPublisher(
            String nodeId, Worker worker, ExecutorRegistry executors, SubscriptionMessage subscription,
            PublishLogsCall publishCall) {
        this.nodeId = nodeId;
        this.worker = worker;
        this.executors = executors;
        this.selector = subscription.getSelector();
        this.options = subscription.getOptions();
        this.publishCall = publishCall;
        this.thread = Thread.ofVirtual().name("log-publisher").unstarted(this::run);
    }

    static LogPublisher begin(
            String nodeId,
            Worker worker,
            ExecutorRegistry executors,
            SubscriptionMessage subscription,
            LogBrokerStub leader) {
        LogPublisher publisher = new LogPublisher(
                nodeId, worker, executors, subscription, PublishLogsCall.open(leader, subscription.getId()));
        publisher.thread.start();
        return publisher;
    }

    /** Stops publishing, without waiting for the thread. */
    @Override
    public void close() {
        thread.interrupt();
        publishCall.cancel();
    }

    private void run() {
        try (MergedOutput<LogMessage> output =
                new MergedOutput<>(line -> Times.of(line.getTimestamp()), LogMessage::getSerializedSize)) {
            List<Source> sources = sources();
            output.start(readers(sources, options.getTail()), true);
            if (options.getFollow()) {
                follow(output, sources);
            } else {
                boolean wanted = true;
                while (wanted && output.isOpen()) {
                    wanted = deliver(output);
                }
            }
            publishCall.finish();
        } catch (InterruptedException e) {
            LOG.debug("the subscription has ended");
        } catch (StatusException | RuntimeException e) {
            LOG.error("cannot send the logs of tasks to the manager, so the client that asked gets incomplete logs", e);
            publishCall.cancel();
        }
    }

    /** A task that may have output. A rejected one has not run, so its output is not missing if it cannot be read. */
    private record Source(Task task, TaskHandle handle, boolean rejected) {}

    /** The started tasks that the subscription selects, ordered by id. */
    private List<Source> sources() {
        Map<String, TaskStatus> statuses = worker.statuses();
        List<Source> sources = new ArrayList<>();
        for (Task task : worker.tasks()) {
            TaskStatus status = statuses.getOrDefault(task.getId(), TaskStatus.getDefaultInstance());
            if (wants(task) && status.getStateValue() >= TaskState.STARTING_VALUE) {
                worker.handle(task.getId()).ifPresent(
                        handle -> sources.add(new Source(task, handle, status.getState() == TaskState.REJECTED)));
            }
        }
        return sources;
    }

    private boolean wants(Task task) {
        return selector.getNodeIdsList().contains(nodeId)
                || selector.getServiceIdsList().contains(task.getServiceId())
                || selector.getTaskIdsList().contains(task.getId());
    }

    /** Also reads the tasks that come later. Returns when the call has ended. */
    private void follow(MergedOutput<LogMessage> output, List<Source> first)
            throws StatusException, InterruptedException {
        Set<String> begun = ids(first);
        boolean hasCaughtUp = false;
        long nextLook = System.nanoTime();
        do {
            if (!hasCaughtUp && output.hasCaughtUp()) {
                hasCaughtUp = true;
                publishCall.caughtUp();
            }
            if (System.nanoTime() - nextLook >= 0) {
                List<Source> present = sources();
                List<Source> later = present.stream().filter(source -> !begun.contains(source.task().getId())).toList();
                // A task that starts later is read from its first line.
                output.start(readers(later, Long.max(options.getTail(), 0)), false);
                begun.clear();
                begun.addAll(ids(present));
                nextLook = System.nanoTime() + BETWEEN_LOOKS.toNanos();
            }
        } while (deliver(output));
    }

    private boolean deliver(MergedOutput<LogMessage> output) throws StatusException, InterruptedException {
        return output.deliver(publishCall::add, publishCall.sendDue() ? PublishLogsCall.LINGER : BETWEEN_LOOKS);
    }

    private static Set<String> ids(List<Source> sources) {
        return sources.stream().map(source -> source.task().getId()).collect(Collectors.toCollection(HashSet::new));
    }

    private List<MergedOutput.Reader<LogMessage>> readers(List<Source> sources, long tail) {
        return sources.stream().<MergedOutput.Reader<LogMessage>>map(source -> lane -> read(source, tail, lane))
                .toList();
    }

    /** Reads the existing lines first, since only those can be merged with others by time. */
    private void read(Source source, long tail, MergedOutput<LogMessage>.Lane lane) throws InterruptedException {
        Task task = source.task();
        LogContext context = LogContext.newBuilder()
                .setServiceId(task.getServiceId())
                .setNodeId(nodeId)
                .setTaskId(task.getId())
                .build();
        OutputRequest request = request(tail);
        AtomicBoolean readsExisting = new AtomicBoolean(!options.getFollow() || request.tail() != 0);
        AtomicBoolean hasLines = new AtomicBoolean();
        Predicate<OutputLine> sink = line -> {
            hasLines.set(true);
            boolean comesAgain = options.getFollow() && readsExisting.get() && line.position().isEmpty();
            return comesAgain || lane.add(message(context, line));
        };
        OutputReading reading =
                new OutputReading(executors, source.handle(), tail > 0 ? new First(tail, sink) : sink);
        while (true) {
            try {
                if (readsExisting.get()) {
                    reading.read(request);
                    readsExisting.set(false);
                    request = hasLines.get() ? request : request.last(-1); // if there was no line, all are new
                }
                lane.caughtUp();
                if (options.getFollow()) {
                    reading.read(request.following());
                }
                return;
            } catch (ExecutorException e) {
                if (source.rejected()) {
                    return;
                }
                if (!options.getFollow() || !e.temporary()) {
                    String reason = "task " + task.getId() + ": its output cannot be read: " + e.getMessage();
                    lane.add(MissingOutput.message(context, reason).toBuilder()
                            .setTimestamp(Times.of(Instant.EPOCH))
                            .build());
                    return;
                }
                LOG.debug("task {}: its output cannot be read at the moment", task.getId(), e);
                lane.caughtUp();
            }
            Thread.sleep(AGAIN); // the next attempt continues after the last line
        }
    }

    /**
     * Converts the subscription's options. A negative {@code tail} means the last {@code -tail - 1} lines, so -1
     * selects only new lines (rule 9.1.10).
     */
    private OutputRequest request(long tail) {
        int last = tail < 0 ? (int) Long.min(-(tail + 1), Integer.MAX_VALUE) : -1;
        return new OutputRequest(
                wants(LogStream.LOG_STREAM_STDOUT),
                wants(LogStream.LOG_STREAM_STDERR),
                false,
                last,
                options.hasSince() ? Times.of(options.getSince()) : Instant.EPOCH,
                Instant.MAX,
                "");
    }

    private boolean wants(LogStream stream) {
        return options.getStreamsCount() == 0 || options.getStreamsList().contains(stream);
    }

    /**
     * Clients of SwarmKit print the data as it is, so it includes the line end. They end with an error at a message
     * without a time, so an unknown time is sent as zero (rule 9.1.9).
     */
    private static LogMessage message(LogContext context, OutputLine line) {
        return LogMessage.newBuilder()
                .setContext(context)
                .setStream(line.stderr() ? LogStream.LOG_STREAM_STDERR : LogStream.LOG_STREAM_STDOUT)
                .setData(UnsafeByteOperations.unsafeWrap(line.data()).concat(LINE_END))
                .setTimestamp(Times.of(line.at()))
                .build();
    }

    /** Passes on only the first lines. Used by one thread at a time. */
    private static final class First implements Predicate<OutputLine> {

        private final Predicate<OutputLine> sink;
        private long left;

        First(long lines, Predicate<OutputLine> sink) {
            this.left = lines;
            this.sink = sink;
        }

        @Override
        public boolean test(OutputLine line) {
            return left-- > 0 && sink.test(line);
        }
    }
}
