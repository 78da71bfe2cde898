package io.osmia.control.internal.watch;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.swarmkit.WatchMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** One watch. It reads the history as fast as its client takes the messages, on a virtual thread of its own. */
final class WatchCall {

    private final ServerCallStreamObserver<WatchMessage> client;
    private final History history;
    private final Messages messages;
    private final long from;
    private final WatchMessage first;
    private final Duration patience;
    private final Thread thread;

    /**
     * Has to be created in the gRPC handler, before the handler returns.
     *
     * @param from version after which the changes are wanted
     * @param patience how long this manager may take to reach that version, which the client has seen at another one
     * @param ended called at the end, on the call's thread
     */
    WatchCall(
            ServerCallStreamObserver<WatchMessage> client,
            History history,
            Messages messages,
            long from,
            Duration patience,
            Consumer<WatchCall> ended) {
        this.client = client;
        this.history = history;
        this.messages = messages;
        this.from = from;
        this.first = StartVersion.firstMessage(from);
        this.patience = patience;
        this.thread = Thread.ofVirtual().name("watch").unstarted(() -> {
            try {
                run();
            } finally {
                ended.accept(this);
            }
        });
        client.setOnReadyHandler(() -> LockSupport.unpark(thread));
        client.setOnCancelHandler(thread::interrupt);
    }

    void start() {
        thread.start();
    }

    /** Ends the call, because the manager stops. */
    void stop() {
        thread.interrupt();
    }

    /** Ends a call that arrives after the manager has stopped; called instead of {@link #start}. */
    void refuse() {
        client.onError(stopping().asRuntimeException());
    }

    private static Status stopping() {
        return Status.UNAVAILABLE.withDescription(
                "this manager is stopping: watch another one, with the last version as resume_from; try again");
    }

    private void run() {
        Status end;
        try {
            end = serve();
        } catch (InterruptedException e) {
            end = stopping();
        } catch (RuntimeException e) {
            end = Status.INTERNAL.withDescription("the watch failed: " + e).withCause(e);
        }
        if (!client.isCancelled()) {
            client.onError(end.asRuntimeException());
        }
    }

    /** Streams changes until the watch has to end, and returns the status to end it with. */
    private Status serve() throws InterruptedException {
        // The protocol's number is unsigned.
        if (from < 0 || !history.reaches(from, patience)) {
            return Status.OUT_OF_RANGE.withDescription(
                    "last version is out of bounds: this manager has not reached version " + Long.toUnsignedString(from)
                            + "; if no other has either, watch without resume_from, then list the objects");
        }
        if (from < history.start()) {
            return dropped(from);
        }
        send(first); // rule 9.2.2
        long at = from;
        while (true) {
            Optional<History.Kept> next = history.after(at);
            if (next.isEmpty()) {
                return dropped(at);
            }
            for (WatchMessage message : messages.of(next.get())) {
                send(message);
            }
            at = next.get().version();
        }
    }

    private void send(WatchMessage message) throws InterruptedException {
        while (!client.isReady()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.park(this);
        }
        client.onNext(message);
    }

    private Status dropped(long version) {
        return Status.OUT_OF_RANGE.withDescription(
                "requested index is unavailable due to compaction: of the changes after version " + version
                        + " this manager only has those after " + history.start()
                        + "; watch without resume_from, then list the objects");
    }
}
