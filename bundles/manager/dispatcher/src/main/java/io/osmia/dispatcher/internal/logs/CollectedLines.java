package io.osmia.dispatcher.internal.logs;

import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.model.MissingOutput;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Stands in for the call of a client, and keeps the last lines that it gets. Thread-safe. */
final class CollectedLines extends ServerCallStreamObserver<SubscribeLogsMessage> {

    static final int MOST = 20;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Deque<String> lines = new ArrayDeque<>(); // guarded by this
    private volatile Runnable onCancel = () -> {};
    private volatile boolean cancelled;

    /** Ends the subscription after this time. */
    List<String> await(Duration longest) {
        try {
            cancelled = !ended.await(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            cancelled = true;
            Thread.currentThread().interrupt();
        }
        if (cancelled) {
            onCancel.run();
        }
        synchronized (this) {
            return List.copyOf(lines);
        }
    }

    @Override
    public synchronized void onNext(SubscribeLogsMessage batch) {
        batch.getMessagesList().stream().filter(message -> !MissingOutput.is(message))
                .flatMap(message -> message.getData().toStringUtf8().lines()).forEach(lines::add);
        while (lines.size() > MOST) {
            lines.removeFirst();
        }
    }

    @Override
    public void onError(Throwable incomplete) {
        ended.countDown();
    }

    @Override
    public void onCompleted() {
        ended.countDown();
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        onCancel = handler;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    // Without a connection, there is no flow control and no compression.

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void request(int count) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}
}
