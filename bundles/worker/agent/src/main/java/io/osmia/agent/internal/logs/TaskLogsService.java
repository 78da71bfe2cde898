package io.osmia.agent.internal.logs;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.Worker;
import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.TaskLogsGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The output of the tasks of this node, over gRPC. Each call is read on a virtual thread of its own. */
public final class TaskLogsService extends TaskLogsGrpc.TaskLogsImplBase implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TaskLogsService.class);
    private static final Duration BOUND = Duration.ofSeconds(1);

    private final String nodeId;
    private final Worker worker;
    private final ExecutorRegistry executors;
    private final Set<Thread> reading = ConcurrentHashMap.newKeySet();

    public TaskLogsService(String nodeId, Worker worker, ExecutorRegistry executors) {
        this.nodeId = nodeId;
        this.worker = worker;
        this.executors = executors;
    }

    @Override
    public void readLogs(ReadLogsRequest request, StreamObserver<LogLine> observer) {
        ServerCallStreamObserver<LogLine> call = (ServerCallStreamObserver<LogLine>) observer;
        CompletableFuture<ReadLogsSink> sink = new CompletableFuture<>();
        Thread reader = Thread.ofVirtual().name("task-logs").unstarted(() -> read(request, call, sink.join()));
        sink.complete(new ReadLogsSink(call, reader::interrupt));
        reading.add(reader);
        reader.start();
    }

    private void read(ReadLogsRequest request, ServerCallStreamObserver<LogLine> call, ReadLogsSink sink) {
        try {
            new TaskLogReader(nodeId, worker, executors, sink).read(request);
            if (!call.isCancelled()) {
                call.onCompleted();
            }
        } catch (StatusException e) {
            call.onError(e);
        } catch (InterruptedException e) {
            call.onError(Status.UNAVAILABLE.withDescription("the node is stopping").asException());
        } catch (RuntimeException e) {
            call.onError(Status.INTERNAL.withDescription("reading logs failed: " + e).withCause(e).asException());
        } finally {
            reading.remove(Thread.currentThread());
        }
    }

    /** The line without its origin. */
    public static LogLine.Builder line(OutputLine output) {
        LogLine.Builder line = LogLine.newBuilder()
                .setStream(output.stderr() ? LogLine.Stream.STDERR : LogLine.Stream.STDOUT)
                .setData(UnsafeByteOperations.unsafeWrap(output.data()));
        return output.at().equals(Instant.EPOCH) ? line : line.setTimestamp(Times.of(output.at()));
    }

    /** Number of calls in progress. */
    int reading() {
        return reading.size();
    }

    /** Waits until no call is in progress; false when one still is after that time. */
    boolean awaitIdle(Duration bound) throws InterruptedException {
        Instant deadline = Instant.now().plus(bound);
        for (Thread reader : reading) {
            Duration left = Duration.between(Instant.now(), deadline);
            if (!reader.join(left.isPositive() ? left : Duration.ZERO)) {
                return false;
            }
        }
        return true;
    }

    /** Ends all calls. */
    @Override
    public void close() {
        reading.forEach(Thread::interrupt);
        try {
            if (!awaitIdle(BOUND)) {
                LOG.warn("task logs: {} requests have not ended in time; the node stops without waiting for them",
                        reading());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
