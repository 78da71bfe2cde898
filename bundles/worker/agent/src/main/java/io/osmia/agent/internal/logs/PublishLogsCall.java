package io.osmia.agent.internal.logs;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.wire.swarmkit.LogBrokerGrpc.LogBrokerStub;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.PublishLogsMessage;
import io.osmia.wire.swarmkit.PublishLogsResponse;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The PublishLogs call that carries the output of one subscription to the leader. While the leader is not ready for
 * more, lines are collected for the next message; when that is full, the readers of the output block.
 */
final class PublishLogsCall {

    /** Lines are collected for this time after a message, since each message costs far more than a line. */
    static final Duration LINGER = Duration.ofMillis(20);

    private static final int FULL_BYTES = 64 << 10;

    private final String subscriptionId;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // the following are guarded by lock
    private @Nullable ClientCallStreamObserver<PublishLogsMessage> call;
    private PublishLogsMessage.Builder next;
    private int bytes;
    private boolean over;
    private long lastSent = System.nanoTime() - LINGER.toNanos();

    private PublishLogsCall(String subscriptionId) {
        this.subscriptionId = subscriptionId;
        this.next = message();
    }

    static PublishLogsCall open(LogBrokerStub leader, String subscriptionId) {
        PublishLogsCall publishCall = new PublishLogsCall(subscriptionId);
        leader.publishLogs(publishCall.new Answers());
        return publishCall;
    }

    private PublishLogsMessage.Builder message() {
        return PublishLogsMessage.newBuilder().setSubscriptionId(subscriptionId);
    }

    /**
     * Queues a line, and blocks while the next message is full. Returns false if the call has ended or this thread was
     * interrupted.
     */
    boolean add(LogMessage line) {
        lock.lock();
        try {
            while (!over && bytes >= FULL_BYTES) {
                changed.await();
            }
            if (!over) {
                next.addMessages(line);
                bytes += line.getSerializedSize();
                flush();
            }
            return !over;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Sends the remaining lines, and then an empty message, which says that all further lines are new (rule 9.1.11). */
    void caughtUp() {
        lock.lock();
        try {
            ClientCallStreamObserver<PublishLogsMessage> open = call;
            if (!over && open != null) {
                send(open);
                open.onNext(message().build());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends the remaining lines and the closing message. */
    void finish() {
        lock.lock();
        try {
            ClientCallStreamObserver<PublishLogsMessage> open = call;
            if (!over && open != null) {
                over = true;
                send(open);
                open.onNext(message().setClose(true).build());
                open.onCompleted();
            }
        } finally {
            lock.unlock();
        }
    }

    void cancel() {
        end();
        lock.lock();
        try {
            if (call != null) {
                call.cancel("no longer wanted", null);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends the collected lines if they are due. Returns whether some are left. */
    boolean sendDue() {
        lock.lock();
        try {
            flush();
            return bytes > 0;
        } finally {
            lock.unlock();
        }
    }

    private void flush() {
        ClientCallStreamObserver<PublishLogsMessage> open = call;
        boolean isDue = bytes >= FULL_BYTES || System.nanoTime() - lastSent >= LINGER.toNanos();
        if (isDue && !over && open != null && open.isReady()) {
            send(open);
        }
    }

    private void send(ClientCallStreamObserver<PublishLogsMessage> open) {
        if (bytes > 0) {
            open.onNext(next.build());
            next = message();
            bytes = 0;
            lastSent = System.nanoTime();
            changed.signalAll();
        }
    }

    private void end() {
        lock.lock();
        try {
            over = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private final class Answers implements ClientResponseObserver<PublishLogsMessage, PublishLogsResponse> {

        @Override
        public void beforeStart(ClientCallStreamObserver<PublishLogsMessage> requests) {
            lock.lock();
            try {
                call = requests;
            } finally {
                lock.unlock();
            }
            requests.setOnReadyHandler(PublishLogsCall.this::sendDue);
        }

        @Override
        public void onNext(PublishLogsResponse nothing) {
            // the response has no content
        }

        @Override
        public void onError(Throwable cause) {
            end();
        }

        @Override
        public void onCompleted() {
            end();
        }
    }
}
