package io.osmia.client;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogsGrpc.LogsBlockingStub;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/** A call to the log broker that follows tasks. A background thread reads it into a bounded queue. */
final class LogFeed implements AutoCloseable {

    sealed interface Item {

        record Lines(List<LogMessage> lines) implements Item {}

        /** The stream has ended; this is the last item. */
        record Broken(StatusRuntimeException why) implements Item {}
    }

    /** Bounds the memory: an agent's message has up to 64 kB. */
    private static final int WAITING_MESSAGES = 50;

    private final Context.CancellableContext call = Context.current().withCancellation();
    private final BlockingQueue<Item> queue = new ArrayBlockingQueue<>(WAITING_MESSAGES);
    private final Thread reader;

    private LogFeed(LogsBlockingStub broker, SubscribeLogsRequest request) {
        reader = Thread.ofVirtual().name("logs").unstarted(call.wrap(() -> read(broker, request)));
    }

    static LogFeed begin(LogsBlockingStub broker, SubscribeLogsRequest request) {
        LogFeed feed = new LogFeed(broker, request);
        feed.reader.start();
        return feed;
    }

    private void read(LogsBlockingStub broker, SubscribeLogsRequest request) {
        try {
            try {
                var messages = broker.subscribeLogs(request);
                while (messages.hasNext()) {
                    queue.put(new Item.Lines(messages.next().getMessagesList()));
                }
                throw Status.UNAVAILABLE.withDescription("the leader has ended the stream; try again")
                        .asRuntimeException();
            } catch (StatusRuntimeException e) {
                queue.put(new Item.Broken(e));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The next item; null if the queue is empty. */
    @Nullable
    Item poll() {
        return queue.poll();
    }

    @Override
    public void close() {
        call.cancel(null);
        reader.interrupt();
    }
}
