package io.osmia.agent.internal.logs;

import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.osmia.LogLine;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The response stream of a ReadLogs call. Several readers may send; each blocks while the client is not ready for more.
 */
final class ReadLogsSink {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ServerCallStreamObserver<LogLine> call;

    /**
     * Has to be created in the gRPC handler, before the handler returns.
     *
     * @param gone called when the client has cancelled the call
     */
    ReadLogsSink(ServerCallStreamObserver<LogLine> call, Runnable gone) {
        this.call = call;
        call.setOnReadyHandler(this::wake);
        call.setOnCancelHandler(() -> {
            wake();
            gone.run();
        });
    }

    private void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until the client is ready, then sends the line; false when the client has cancelled the call. */
    boolean send(LogLine line) {
        lock.lock();
        try {
            while (!call.isReady() && !call.isCancelled()) {
                changed.await();
            }
            if (call.isCancelled()) {
                return false;
            }
            call.onNext(line);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }
}
