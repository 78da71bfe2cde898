package io.osmia.raft.internal.write;

import io.osmia.raft.RaftLimits;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.roles.Clock;
import io.osmia.roles.LogTimings;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.Tx;
import io.osmia.store.machine.Proposal;
import io.osmia.store.machine.StoreMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one writer of rule 1.2.2: validates transactions in order against the tentative head, which is the committed
 * state and all transactions on their way into the log, and appends them to the log. While {@link #MOST_ENTRIES}
 * entries are in flight, transactions that arrive share the next one (group commit).
 *
 * <p>An answer that depends on the tentative head, also a refusal, is given only when that head is committed. A
 * transaction that changes nothing and has no entry to wait for is answered only after a majority has confirmed the
 * leadership. When an entry fails, all later ones fail too, because they were validated against it.
 */
public final class Proposer {

    /** Transactions that are not committed yet, at most; further ones wait. */
    public static final int MOST_IN_FLIGHT = 4096;

    /** Bytes of the transactions that are not committed yet, at most. */
    static final long MOST_BYTES = 32L << 20;

    /**
     * Entries in the log that are not applied yet, at most: while one is synced, the next ones are validated, packed and
     * sent.
     */
    static final int MOST_ENTRIES = 2;

    private static final long NOBODY = 0;

    private final StoreMachine machine;
    private final Clock clock;
    private final FreeSpace space;
    private final EntryLog log;
    private final Confirmations confirmations;
    private final Executor senders;
    private final long waitMillis;
    private final LogTimings timings;
    private final EntryQueue line = new EntryQueue(MOST_ENTRIES, MOST_IN_FLIGHT, MOST_BYTES);
    /** A fair lock, because a loop that writes many transactions in a row would otherwise starve other writers. */
    private final ReentrantLock writer = new ReentrantLock(true);
    private final AtomicInteger sendings = new AtomicInteger();

    /**
     * The newest term in which an entry failed. Later entries of that term were validated against the failed entry, and
     * must not get into the log without it.
     */
    private final AtomicLong broken = new AtomicLong(NOBODY);

    /* Guarded by writer. */
    private long leading = NOBODY;
    /**
     * The term in which the leadership began, which writers name. After {@link #continueIn} it differs from the raft
     * term.
     */
    private long began = NOBODY;
    private Reason refusal = Reason.LOST_LEADERSHIP;

    /**
     * @param senders runs the appends. It must not use the callers' threads, because an interrupt there would close
     *     Ratis's log
     */
    public Proposer(
            StoreMachine machine,
            Clock clock,
            FreeSpace space,
            EntryLog log,
            Confirmations confirmations,
            Executor senders,
            RaftLimits limits,
            LogTimings timings) {
        this.machine = machine;
        this.clock = clock;
        this.space = space;
        this.log = log;
        this.confirmations = confirmations;
        this.senders = senders;
        this.waitMillis = limits.writeTimeout().toMillis();
        this.timings = timings;
    }

    /** @param answers completes the returned future, and so runs the caller's dependent actions */
    public <R> CompletableFuture<R> submit(long term, Function<Tx, R> body, Executor answers) {
        Answer<R> answer = new Answer<>(answers);
        boolean low = space.low();
        try {
            if (!awaitTurn()) {
                return answer.refused(tooSlow());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return answer.refused(new StoreException(
                    Reason.LOST_LEADERSHIP, Reason.LOST_LEADERSHIP.text() + " (interrupted while waiting)"));
        }
        try {
            if (leading == NOBODY || began != term || broken.get() == leading) {
                return answer.refused(new StoreException(refusal));
            }
            propose(body, low, answer);
        } finally {
            writer.unlock();
        }
        send();
        return answer.future();
    }

    /**
     * Takes the writer's lock once the queue has room. It waits without the lock, because the thread that makes room
     * may need it.
     */
    private boolean awaitTurn() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        while (line.awaitRoom(end - System.nanoTime())
                && writer.tryLock(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            if (line.hasRoom()) {
                return true;
            }
            writer.unlock();
        }
        return false;
    }

    private <R> void propose(Function<Tx, R> body, boolean low, Answer<R> answer) {
        Proposal<R> proposal;
        try {
            proposal = low ? machine.proposeRemoval(clock.now(), body, space::roomForRemoval)
                    : machine.propose(clock.now(), body);
        } catch (RuntimeException refused) {
            answerAfter(line.last(), answer, () -> answer.refused(refused));
            return;
        }
        Runnable give = () -> answer.given(proposal.result());
        if (proposal.changes()) {
            space.written(proposal.transaction().getSerializedSize());
            line.add(leading, proposal.transaction()).whenSettled(answer.or(give));
        } else {
            answerAfter(line.last(), answer, give);
        }
    }

    /**
     * Appends the entries that are ready. Only one thread does so at a time, and it also takes the entries that arrive
     * meanwhile, so no other thread waits.
     */
    private void send() {
        if (sendings.getAndIncrement() == 0) {
            senders.execute(this::sendAll);
        }
    }

    private void sendAll() {
        int seen;
        do {
            seen = sendings.get();
            for (PendingEntry next = line.next(); next != null; next = line.next()) {
                if (next.term() != broken.get()) {
                    log.append(next);
                }
            }
        } while (sendings.addAndGet(-seen) != 0);
    }

    /**
     * Answers a transaction that changes nothing. An unknown outcome of the preceding entry is reported as lost
     * leadership, since this transaction has no effect either way.
     */
    private void answerAfter(@Nullable PendingEntry entry, Answer<?> answer, Runnable give) {
        Consumer<@Nullable StoreException> settled = answer.or(give);
        if (entry == null) {
            confirmations
                    .leading(leading)
                    .orTimeout(waitMillis, TimeUnit.MILLISECONDS)
                    .whenComplete((confirmed, failure) -> settled
                            .accept(failure == null ? null : new StoreException(Reason.LOST_LEADERSHIP)));
        } else {
            entry.whenSettled(failure -> settled.accept(
                    failure == null || failure.reason() != Reason.OUTCOME_UNKNOWN
                            ? failure
                            : new StoreException(Reason.LOST_LEADERSHIP)));
        }
    }

    /** Completes an entry that is committed and applied. Called in order, on the thread that applies the log. */
    public void applied(PendingEntry entry) {
        if (line.remove(entry)) {
            if (line.waiting()) {
                send();
            }
            entry.committed();
            timings.committed(entry.age());
        }
    }

    /**
     * Starts accepting writes in this term. The whole log is applied at this point, so the tentative head is reset to
     * the committed one.
     */
    public void lead(long term) {
        writer.lock();
        try {
            machine.abort();
            leading = term;
            began = term;
            refusal = Reason.LOST_LEADERSHIP;
        } finally {
            writer.unlock();
        }
    }

    /** Makes new transactions wait until this thread calls {@link #resume}. */
    public void pause() {
        writer.lock();
    }

    /** Waits until the transactions from before the pause are committed; returns false when that takes too long. */
    public boolean drain() throws InterruptedException {
        return line.awaitEmpty(TimeUnit.MILLISECONDS.toNanos(waitMillis));
    }

    /**
     * Makes the same leadership write its next entries in this raft term. Call it during a pause, after {@link #drain}.
     */
    public void continueIn(long term) {
        leading = term;
    }

    public void resume() {
        writer.unlock();
    }

    /** Keeps all later entries of the term out of the log, because this entry has failed or may have. Thread-safe. */
    public void notAppended(PendingEntry entry) {
        broken.accumulateAndGet(entry.term(), Math::max);
    }

    /**
     * Fails the transactions that are on their way, and refuses new ones until the next {@link #lead} (rule 8.6.2). Whether
     * entries in flight are committed is decided by the next leader: their outcome is unknown.
     *
     * @param reason why transactions that were not sent yet have failed
     */
    public void lose(Reason reason) {
        List<PendingEntry> lost;
        writer.lock();
        try {
            leading = NOBODY;
            refusal = reason;
            lost = line.clear();
        } finally {
            writer.unlock();
        }
        lost.forEach(entry -> entry.failed(new StoreException(entry.left() ? Reason.OUTCOME_UNKNOWN : reason)));
    }

    /**
     * Fails the callers that have waited too long for a commit, which may still happen. Called periodically, because a
     * timer for each write would cost two more thread switches.
     */
    public void dismissLate() {
        for (PendingEntry late : line.olderThan(TimeUnit.MILLISECONDS.toNanos(waitMillis))) {
            late.dismiss(new StoreException(
                    Reason.OUTCOME_UNKNOWN,
                    Reason.OUTCOME_UNKNOWN.text() + " (not committed within " + waitMillis / 1000 + " s)"));
        }
    }

    private StoreException tooSlow() {
        return new StoreException(
                Reason.LOST_LEADERSHIP,
                Reason.LOST_LEADERSHIP.text() + " (the log did not advance for " + waitMillis / 1000 + " s)");
    }

    /**
     * The future of one caller. An executor completes it, so that the caller's code does not run on the threads that
     * validate or apply.
     */
    private record Answer<R>(Executor executor, CompletableFuture<R> future) {

        Answer(Executor executor) {
            this(executor, new CompletableFuture<>());
        }

        void given(R result) {
            executor.execute(() -> future.complete(result));
        }

        /** A waiter that runs the action when the entry is committed, or else fails the answer. */
        Consumer<@Nullable StoreException> or(Runnable give) {
            return failure -> {
                if (failure == null) {
                    give.run();
                } else {
                    refused(failure);
                }
            };
        }

        CompletableFuture<R> refused(Throwable why) {
            executor.execute(() -> future.completeExceptionally(why));
            return future;
        }
    }
}
