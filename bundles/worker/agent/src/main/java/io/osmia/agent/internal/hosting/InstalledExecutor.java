package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An executor that is installed on this node, with protection against calls that hang. When a call does not return in
 * time, no new call is made until the old one has returned or the executor was replaced; calls that are in progress
 * continue.
 */
public final class InstalledExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(InstalledExecutor.class);

    /** Time limit for calls that answer from memory; generous, since the machine may be under load. */
    public static final Duration PROMPT = Duration.ofSeconds(5);

    /** Time in which an interrupted call has to return, as the SPI demands. */
    private static final Duration RETURN = Duration.ofSeconds(1);

    /** How long other tasks wait for the first task that uses the executor. */
    private static final Duration HEAD_START = Duration.ofMillis(500);

    /** Maximum age of a cached description. */
    private static final long FRESH = TimeUnit.MILLISECONDS.toNanos(250);

    private final Executor executor;
    private final long bundle;
    private final Duration headStart;
    private final Set<ExecutorCall<?>> lost = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean used = new AtomicBoolean();
    private final CountDownLatch tried = new CountDownLatch(1);

    /** Even an idle node asks for the description each second, so this thread waits longer than that for its next call. */
    private final ExecutorThread describer =
            new ExecutorThread(ExecutorThread.factory("describe-executor"), Duration.ofMillis(1_500));
    // the following are guarded by this
    private @Nullable ExecutorDescription described;
    private long describedAt;
    private boolean describing;
    private String describeFailure = "";

    /**
     * @param bundle id of the bundle that the executor comes from
     */
    InstalledExecutor(Executor executor, long bundle) {
        this(executor, bundle, HEAD_START);
    }

    /** @param headStart how long other tasks wait at most for the first task that uses the executor */
    InstalledExecutor(Executor executor, long bundle, Duration headStart) {
        this.executor = executor;
        this.bundle = bundle;
        this.headStart = headStart;
    }

    public Executor executor() {
        return executor;
    }

    long bundle() {
        return bundle;
    }

    /**
     * Lets the first task go ahead: the others wait until it has called {@link #tried}, for a moment at most. When a
     * node starts, hundreds of tasks begin at once; if all their threads load the same classes at the same time, they
     * block each other for seconds.
     */
    public void enter() throws InterruptedException {
        if (!used.compareAndSet(false, true)) {
            tried.await(headStart.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Releases the waiting tasks: the first task has finished its first calls of the executor, or has given up. */
    public void tried() {
        tried.countDown();
    }

    /** The description of the executor, at most {@link #FRESH} old; empty when the executor cannot describe itself. */
    public Optional<ExecutorDescription> describe() {
        return describe(FRESH);
    }

    /** Like {@link #describe()}, but asks the executor however recent its last answer is. */
    public Optional<ExecutorDescription> describeNow() {
        return describe(0);
    }

    private Optional<ExecutorDescription> describe(long maxAgeNanos) {
        synchronized (this) {
            boolean fresh = described != null && RunningTime.nanos() - describedAt < maxAgeNanos;
            if (fresh || describing || !lost.isEmpty()) {
                return Optional.ofNullable(described);
            }
            describing = true;
        }
        try {
            @Nullable ExecutorDescription now = ask("describe()", PROMPT, describer::run, executor::describe);
            complain(now == null ? "describe() returned null" : "");
            described(now);
        } catch (NoThreadException e) {
            // The executor was not called, so its last description stays valid.
            LOG.warn("cannot ask executor {} for its status, so the last one stays in use: {}", this, e.getMessage());
        } catch (ExecutorException e) {
            complain(ExecutorCall.text(e));
            described(null);
        } catch (InterruptedException e) {
            // The caller was interrupted and needs no answer.
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                describing = false;
            }
        }
        synchronized (this) {
            return Optional.ofNullable(described);
        }
    }

    private synchronized void described(@Nullable ExecutorDescription now) {
        described = now;
        describedAt = RunningTime.nanos();
    }

    /** Why the last call of describe() failed; empty if none has failed since the last success. */
    public synchronized Optional<String> describeFailure() {
        return Optional.of(describeFailure).filter(why -> !why.isEmpty());
    }

    /** Logs, once, that the executor cannot describe itself. */
    private synchronized void complain(String why) {
        if (!why.isEmpty() && describeFailure.isEmpty()) {
            LOG.error("executor {} failed to start and gets no tasks: {}", this, why);
        }
        describeFailure = why;
    }

    /**
     * Calls the executor on a thread of its own.
     *
     * @param what description of the call for logs
     * @throws ExecutorException from the call itself, or because it did not return in time, or because an earlier call
     *     is stuck
     */
    public <T> @Nullable T ask(String what, Duration bound, ExecutorCall.Verb<T> verb)
            throws ExecutorException, InterruptedException {
        return ask(what, bound, ownThread(what), verb);
    }

    /** The same on a thread that the caller provides. */
    public <T> @Nullable T ask(String what, Duration bound, Consumer<ExecutorCall<?>> thread, ExecutorCall.Verb<T> verb)
            throws ExecutorException, InterruptedException {
        Optional<String> trouble = trouble();
        if (trouble.isPresent()) {
            throw new ExecutorException(trouble.get(), true);
        }
        return within(what, bound, thread, verb);
    }

    /** Calls the executor like {@link #ask}, even if an earlier call is stuck. */
    <T> @Nullable T within(String what, Duration bound, ExecutorCall.Verb<T> verb)
            throws ExecutorException, InterruptedException {
        return within(what, bound, ownThread(what), verb);
    }

    private static Consumer<ExecutorCall<?>> ownThread(String what) {
        return call -> ExecutorThread.start("executor-" + what, call);
    }

    private <T> @Nullable T within(String what, Duration bound, Consumer<ExecutorCall<?>> thread,
            ExecutorCall.Verb<T> verb) throws ExecutorException, InterruptedException {
        ExecutorCall<T> call = call(what, verb, () -> {});
        thread.accept(call);
        boolean returned;
        try {
            returned = call.await(bound.toNanos());
        } catch (InterruptedException e) {
            call.cancel();
            giveUpAfter(RETURN, call);
            throw e;
        }
        if (!returned) {
            call.cancel();
            giveUpAfter(RETURN, call);
            throw new ExecutorException(
                    this + " does not answer: " + what + " timed out after " + bound.toMillis() + " ms",
                    true);
        }
        return call.outcome();
    }

    /** Gives up the call when it does not return within the grace period. */
    private void giveUpAfter(Duration grace, ExecutorCall<?> call) {
        boolean returned = false;
        try {
            returned = call.await(grace.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!returned) {
            giveUp(call);
        }
    }

    /** Makes a call that counts as stuck from {@link #giveUp} until it returns. */
    public <T> ExecutorCall<T> call(String what, ExecutorCall.Verb<T> verb, Runnable over) {
        ExecutorCall<?>[] self = new ExecutorCall<?>[1];
        ExecutorCall<T> call = new ExecutorCall<>(what, verb, () -> {
            lost.remove(self[0]);
            over.run();
        });
        self[0] = call;
        return call;
    }

    /** Marks the call as stuck: nobody waits for it any more. */
    public void giveUp(ExecutorCall<?> call) {
        lost.add(call);
        if (call.returned()) {
            lost.remove(call);
        } else {
            LOG.error(
                    "executor {} ignores being interrupted in {}: its thread is left behind, and it gets no tasks until"
                            + " that call returns or the executor is replaced",
                    this, call);
        }
    }

    /** Why the executor must not be called now; empty when it may be called. */
    Optional<String> trouble() {
        return lost.stream().findAny().map(call -> "executor " + this + " does not return from " + call
                + "; it gets no tasks until it does or is replaced");
    }

    @Override
    public synchronized String toString() {
        return described == null
                ? executor.getClass().getName()
                : described.kind() + " " + described.version();
    }
}
