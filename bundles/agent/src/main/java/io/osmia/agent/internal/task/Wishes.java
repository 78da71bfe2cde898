package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.Call;
import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The requests of other threads to a task's runner. The runner waits here for new requests, and for its calls of the
 * executor. The runner's thread is never interrupted; a call of the executor is, on its own thread.
 */
final class Wishes {

    /**
     * @param task the task as the manager wants it
     * @param stop whether to shut the task down, whatever its desired state
     * @param remove whether to remove the workload and every trace of it
     * @param close whether the runner is to release the workload and end
     * @param version grows with every change
     */
    record Wish(Task task, boolean stop, boolean remove, boolean close, long version) {

        Wish with(Task wanted) {
            return new Wish(wanted, stop, remove, close, version);
        }

        Wish toStop() {
            return new Wish(task, true, remove, close, version);
        }

        Wish toRemove() {
            return new Wish(task, stop, true, close, version);
        }

        Wish toClose() {
            return new Wish(task, stop, remove, true, version);
        }

        private Wish next() {
            return new Wish(task, stop, remove, close, version + 1);
        }
    }

    /** Which running calls of the executor a change interrupts. */
    enum Force {
        /** None. */
        NONE,
        /** Prepare, start and wait, but not calls that stop or remove a workload. */
        PROGRESS,
        /** All. */
        ALL
    }

    /** How long an interrupted call may take to return, once the runner has no turn: five times what the SPI allows. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** What the SPI allows an interrupted call. It only needs a processor, so the runner keeps its turn for so long. */
    private static final Duration RETURNING = Duration.ofSeconds(1);

    private static final long AWAKE = -1;

    private final Turn turn;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // the following are guarded by lock
    private Wish wish;
    /** The version of the request for which the runner rests or waits for a call, or {@link #AWAKE}. */
    private long followed = AWAKE;
    private @Nullable Call<?> underWay;
    private boolean ending;
    private boolean interrupted;
    private boolean abandoned;

    Wishes(Task task, Turn turn) {
        this.turn = turn;
        wish = new Wish(task, false, false, false, 0);
    }

    Wish now() {
        lock.lock();
        try {
            return wish;
        } finally {
            lock.unlock();
        }
    }

    /** Changes the request. */
    void change(Force force, UnaryOperator<Wish> change) {
        lock.lock();
        try {
            wish = change.apply(wish).next();
            if (underWay != null && (force == Force.ALL || (force == Force.PROGRESS && !ending))) {
                interrupt(underWay);
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Changes the request at once, but wakes the runner only when it is its {@link Turn} to end. Until then the runner stays in
     * its call, where all other changes reach it.
     */
    void endInTurn(UnaryOperator<Wish> change) {
        lock.lock();
        try {
            wish = change.apply(wish).next();
        } finally {
            lock.unlock();
        }
        turn.queueForEnd(this::rouse);
    }

    private void rouse() {
        lock.lock();
        try {
            boolean behind = followed != AWAKE && followed != wish.version() && (underWay == null || !ending);
            turn.offer(behind);
            if (behind && underWay != null) {
                interrupt(underWay);
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void interrupt(Call<?> call) {
        interrupted = true;
        call.cancel();
    }

    /** Wakes the runner, so that it checks its situation again. */
    void nudge(Force force) {
        change(force, wish -> wish);
    }

    /** Waits until the request is newer than that version, or the timeout has passed. */
    void awaitChange(long version, Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            followed = version;
            long left = timeout.toNanos();
            while (wish.version() == version && left > 0) {
                turn.passOn();
                left = changed.awaitNanos(left);
            }
        } finally {
            followed = AWAKE;
            lock.unlock();
        }
    }

    /** Waits until the request is newer than that version. */
    void awaitChange(long version) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            followed = version;
            while (wish.version() == version) {
                turn.passOn();
                changed.await();
            }
        } finally {
            followed = AWAKE;
            lock.unlock();
        }
    }

    /** The task has got as far as it can by itself, so the next one may begin. */
    void settled() {
        turn.passOn();
    }

    /** Makes the runner stop waiting for the call in progress, whether or not the call was interrupted. */
    void abandon() {
        lock.lock();
        try {
            abandoned = underWay != null;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Calls the executor on its lane, unless the request has changed since that version. A call that fails after it was
     * interrupted counts as cancelled, whatever it throws. A call that ignores its interrupt is given up after {@link
     * #PATIENCE}.
     *
     * @param what description of the call for logs
     * @param ends whether the call stops or removes a workload, so that only {@link Force#ALL} interrupts it
     * @throws AbandonedException when the call has not returned; the lane must not be used any more
     */
    <T> T call(long version, boolean ends, String what, Hold hold, Call.Verb<T> verb)
            throws ExecutorException, CancelledException, InterruptedException {
        Call<T> call = hold.call(what, verb, this::wake);
        if (!enter(version, ends, call)) {
            throw new CancelledException();
        }
        hold.lane().run(call);
        boolean returned = awaitReturn(call);
        boolean wasInterrupted = leave();
        if (!returned) {
            throw new AbandonedException(call);
        }
        @Nullable Throwable failure = call.failure();
        if (failure instanceof InterruptedException || (failure != null && wasInterrupted)) {
            throw new CancelledException();
        }
        T result = call.outcome();
        if (result == null) {
            throw new ExecutorException("the executor failed: " + what + " returned null", true);
        }
        return result;
    }

    /** {@link #call}, but failure and cancellation are returned as outcomes. */
    StepOutcome perform(long version, boolean ends, String what, Hold hold, Call.Verb<StepOutcome> verb)
            throws AbandonedException, InterruptedException {
        try {
            return call(version, ends, what, hold, verb);
        } catch (AbandonedException e) {
            throw e;
        } catch (CancelledException e) {
            return new StepOutcome.Cancelled();
        } catch (ExecutorException e) {
            return new StepOutcome.Failed(Call.text(e), e.temporary());
        }
    }

    private void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private boolean enter(long version, boolean ends, Call<?> call) {
        lock.lock();
        try {
            if (wish.version() != version) {
                return false;
            }
            followed = version;
            underWay = call;
            ending = ends;
            interrupted = false;
            abandoned = false;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean awaitReturn(Call<?> call) throws InterruptedException {
        lock.lock();
        try {
            long left = PATIENCE.toNanos();
            while (!call.returned() && !abandoned && left > 0) {
                if (turn.isHeld()) {
                    Duration kept = interrupted ? RETURNING : turn.longCall();
                    if (changed.awaitNanos(kept.toNanos()) <= 0) {
                        turn.passOn();
                    }
                } else if (interrupted) {
                    left = changed.awaitNanos(left);
                } else {
                    changed.await();
                }
            }
            return call.returned();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the call in progress; true when it was interrupted. */
    private boolean leave() {
        lock.lock();
        try {
            followed = AWAKE;
            underWay = null;
            return interrupted;
        } finally {
            lock.unlock();
        }
    }
}
