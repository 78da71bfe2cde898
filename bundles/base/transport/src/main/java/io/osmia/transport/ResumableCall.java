package io.osmia.transport;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One end of a stream in both directions that can continue on another gRPC call. Each end counts the messages that it has read, and
 * keeps the last ones that it has sent. Flow control bounds what is under way, so no acknowledgements are needed.
 *
 * <p>When the call breaks, the stream is suspended: reads and writes block until {@link #resume} or {@link #abandon}, at most for
 * {@link Reconnection#LIMIT}. One thread may write while another reads.
 *
 * @param <S> the sent messages
 * @param <R> the received messages
 */
public final class ResumableCall<S extends MessageLite, R> {

    /** About the memory that a kept message takes beside its bytes. */
    private static final int OVERHEAD = 128;

    private final Predicate<Status> isBreak;
    private final Consumer<Status> onBreak;

    /** Held while messages are written, which keeps their order. */
    private final ReentrantLock writing = new ReentrantLock();

    // the following are guarded by this
    private BlockingClientCall<S, R> call;
    /** Why the stream is suspended; null while it is not. */
    private @Nullable StatusException broken;
    private final Deque<S> unsent = new ArrayDeque<>();
    private final Deque<S> kept = new ArrayDeque<>();
    private long keptBytes;
    private long capacity;
    private long sent;
    private long received;

    /**
     * @param capacity the bytes of sent messages to keep; 0 for a stream that cannot be resumed
     * @param isBreak whether this end of a call suspends the stream
     * @param onBreak called once for each such end, without a lock; must not block
     */
    public ResumableCall(BlockingClientCall<S, R> call, long capacity, Predicate<Status> isBreak,
            Consumer<Status> onBreak) {
        this.call = call;
        this.capacity = capacity;
        this.isBreak = isBreak;
        this.onBreak = onBreak;
    }

    /** The next message; null at the end. */
    public @Nullable R read() throws StatusException, InterruptedException {
        while (true) {
            BlockingClientCall<S, R> from = awaitCall();
            try {
                R message = from.read();
                if (message == null && !suspendAfter(from, Status.OK.asException())) {
                    return null;
                }
                if (message != null && tryCount(from)) {
                    return message;
                }
            } catch (StatusException e) {
                if (!suspendAfter(from, e)) {
                    throw e;
                }
            }
        }
    }

    /** False for a late message of a former call, which the other end sends again. */
    private synchronized boolean tryCount(BlockingClientCall<S, R> from) {
        if (!isCurrent(from)) {
            return false;
        }
        received++;
        return true;
    }

    /** Blocks while the other end is behind. False if the stream has ended; reading then gives the reason. */
    public boolean write(S message) throws InterruptedException {
        synchronized (this) {
            unsent.add(message);
        }
        return flush();
    }

    private boolean flush() throws InterruptedException {
        writing.lockInterruptibly();
        try {
            while (true) {
                BlockingClientCall<S, R> to;
                S message;
                synchronized (this) {
                    to = awaitCall();
                    message = unsent.poll();
                    if (message == null) {
                        return true;
                    }
                    keep(message);
                }
                Optional<StatusException> end = send(to, message);
                if (end.isPresent() && !suspendAfter(to, end.get())) {
                    return false;
                }
            }
        } catch (StatusException abandoned) {
            return false;
        } finally {
            writing.unlock();
        }
    }

    /** Returns the status of the call if it has ended. */
    private Optional<StatusException> send(BlockingClientCall<S, R> to, S message) throws InterruptedException {
        try {
            return to.write(message) ? Optional.empty() : Optional.of(Status.OK.asException());
        } catch (StatusException e) {
            return Optional.of(e);
        } catch (IllegalStateException cancelled) {
            return Optional.of(Status.CANCELLED.asException());
        }
    }

    private synchronized void keep(S message) {
        sent++;
        kept.add(message);
        keptBytes += weight(message);
        while (keptBytes > capacity) {
            keptBytes -= weight(kept.removeFirst());
        }
    }

    private static int weight(MessageLite message) {
        return message.getSerializedSize() + OVERHEAD;
    }

    private synchronized boolean isCurrent(BlockingClientCall<S, R> some) {
        return broken == null && call.equals(some);
    }

    private synchronized BlockingClientCall<S, R> awaitCall() throws StatusException, InterruptedException {
        long end = System.nanoTime() + Reconnection.LIMIT.toNanos();
        while (broken != null) {
            if (capacity == 0 || end - System.nanoTime() <= 0) {
                StatusException failure = broken;
                abandon();
                throw failure;
            }
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return call;
    }

    /** False if the end of this call is the end of the stream. */
    private boolean suspendAfter(BlockingClientCall<S, R> ended, StatusException why) {
        boolean breaks = isBreak.test(why.getStatus());
        synchronized (this) {
            if (!isCurrent(ended)) {
                return true;
            }
            if (!breaks || capacity == 0) {
                return false;
            }
            broken = why;
        }
        onBreak.accept(why.getStatus());
        return true;
    }

    /** Gives the present call up, and returns the number of received messages, which the other end needs to resume. */
    public long suspend() {
        BlockingClientCall<S, R> former;
        long count;
        synchronized (this) {
            broken = Objects.requireNonNullElse(broken, Status.UNAVAILABLE.asException());
            former = call;
            count = received;
        }
        former.cancel("the stream continues on another call", null);
        return count;
    }

    /** Whether the messages after this many are still kept. */
    public synchronized boolean canResume(long peerReceived) {
        return capacity > 0 && peerReceived <= sent && peerReceived >= sent - kept.size();
    }

    /** Continues a suspended stream on the call, with the messages that the other end lacks. False if that is not possible. */
    public synchronized boolean resume(BlockingClientCall<S, R> next, long peerReceived) {
        if (broken == null || !canResume(peerReceived)) {
            return false;
        }
        for (; sent > peerReceived; sent--) {
            keptBytes -= weight(kept.getLast());
            unsent.addFirst(kept.removeLast());
        }
        call = next;
        broken = null;
        notifyAll();
        // The writer may have finished.
        Thread.ofVirtual().name("osmia-resend").start(new FutureTask<>(this::flush));
        return true;
    }

    /** Makes the present call the last one. A suspended stream fails with the status of its break. */
    public synchronized void abandon() {
        capacity = 0;
        kept.clear();
        keptBytes = 0;
        notifyAll();
    }

    /** Ends the stream. Any thread may call this. */
    public void cancel(String reason) {
        BlockingClientCall<S, R> last;
        synchronized (this) {
            abandon();
            last = call;
        }
        last.cancel(reason, null);
    }
}
