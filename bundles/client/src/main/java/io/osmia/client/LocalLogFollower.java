package io.osmia.client;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.TaskLogsGrpc;
import io.osmia.wire.osmia.TaskLogsGrpc.TaskLogsBlockingStub;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows the output of the tasks on the connected node, including tasks that replace others. */
final class LocalLogFollower implements AutoCloseable {

    /** A line, or the end of a task's output, with the error if the call failed. */
    private record Item(@Nullable LogLine line, @Nullable StatusRuntimeException failure) {}

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** Longer than the orchestrator takes to replace a task. */
    private static final Duration OVER = Duration.ofSeconds(3);

    private static final int WAITING_LINES = 1_000;

    private final OsmiaClient client;
    private final TaskLogsBlockingStub logs;
    private final Context.CancellableContext calls = Context.current().withCancellation();
    private final BlockingQueue<Item> queue = new ArrayBlockingQueue<>(WAITING_LINES);
    private final Set<String> begun = new HashSet<>();
    private int open;

    LocalLogFollower(OsmiaClient client) {
        this.client = client;
        this.logs = TaskLogsGrpc.newBlockingStub(client.channel());
    }

    /** Returns when all tasks have ended without successors, or when the sink returns false. */
    void follow(Supplier<List<Task>> source, ReadLogsRequest request, Predicate<LogLine> sink) {
        Instant lastAlive = client.now();
        Instant nextLook = client.now();
        ReadLogsRequest lines = request;
        while (true) {
            if (!client.now().isBefore(nextLook)) {
                List<Task> tasks = source.get();
                for (Task task : tasks) {
                    begin(task, lines);
                }
                lines = request.toBuilder().clearTail().clearOnlyNew().build(); // the tail only limits the first tasks; later ones are read from their start
                nextLook = client.now().plus(BETWEEN_LOOKS);
                if (open > 0 || tasks.stream().anyMatch(TaskFacts::isAlive)) {
                    lastAlive = client.now();
                }
            }
            List<Item> some = new ArrayList<>();
            queue.drainTo(some);
            for (Item one : some) {
                if (!isTaken(one, sink)) {
                    return;
                }
            }
            if (some.isEmpty()) {
                if (open == 0 && !client.now().isBefore(lastAlive.plus(OVER))) {
                    return;
                }
                client.sleep(PAUSE);
            }
        }
    }

    /** Starts to read the task's output, once the task has started. */
    private void begin(Task task, ReadLogsRequest lines) {
        if (task.getStatus().getState().getNumber() >= TaskState.STARTING_VALUE && begun.add(task.getId())) {
            open++;
            ReadLogsRequest request =
                    lines.toBuilder().clearServiceIds().clearTaskIds().addTaskIds(task.getId()).build();
            Thread.ofVirtual().name("logs-" + task.getId()).start(calls.wrap(() -> read(request)));
        }
    }

    private void read(ReadLogsRequest request) {
        try {
            try {
                var lines = logs.readLogs(request);
                while (lines.hasNext()) {
                    queue.put(new Item(lines.next(), null));
                }
                queue.put(new Item(null, null));
            } catch (StatusRuntimeException e) {
                // NOT_FOUND is no error: a node forgets tasks that ended long ago.
                queue.put(new Item(null, e.getStatus().getCode() == Status.Code.NOT_FOUND ? null : e));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isTaken(Item one, Predicate<LogLine> sink) {
        if (one.failure() != null) {
            throw one.failure();
        }
        if (one.line() == null) {
            open--;
            return true;
        }
        return sink.test(one.line());
    }

    @Override
    public void close() {
        calls.cancel(null);
        queue.clear(); // unblocks the readers that wait for room in the queue
    }
}
