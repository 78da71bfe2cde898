package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput;
import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of one task. When the executor leaves in between, reading continues with the next one, after the
 * last line that was taken.
 */
public final class OutputReading {

    /** How long a reading that has begun waits for the next executor. */
    private static final Duration AWAY = Duration.ofSeconds(15);

    private final ExecutorRegistry executors;
    private final TaskHandle handle;
    private final Predicate<OutputLine> taker;
    // the following are guarded by this
    private String after = "";
    private @Nullable Part part;

    /** The part of the output that is read from one executor. */
    private static final class Part {
        private final InstalledExecutor executor;
        private @Nullable ExecutorCall<Boolean> call;
        private boolean left;
        private boolean givenUp;

        Part(InstalledExecutor executor) {
            this.executor = executor;
        }
    }

    /**
     * @param taker receives the lines. It may block, and is interrupted when reading has to stop; it returns false when
     *     it did not take the line
     */
    public OutputReading(ExecutorRegistry executors, TaskHandle handle, Predicate<OutputLine> taker) {
        this.executors = executors;
        this.handle = handle;
        this.taker = taker;
    }

    /** Reads until the end of the output. */
    public void read(OutputRequest request) throws ExecutorException, InterruptedException {
        executors.reads(this);
        try {
            boolean more = true;
            for (boolean begun = false; more; begun = true) {
                ExecutorRegistry.Offer offer = executors.awaitOffer(handle, begun ? AWAY : Duration.ZERO)
                        .orElseThrow(() -> ExecutorException.temporary(
                                "executor " + handle.executorKind() + " is not installed at the moment"));
                more = readFrom(offer, request);
            }
        } finally {
            executors.readsNoMore(this);
        }
    }

    /** Reads from that executor; true when the executor left before the end of the output. */
    private boolean readFrom(ExecutorRegistry.Offer offer, OutputRequest request)
            throws ExecutorException, InterruptedException {
        if (!(offer.executor() instanceof TaskOutput output)) {
            throw ExecutorException.permanent("executor " + handle.executorKind() + " has no logs");
        }
        Part now = new Part(offer.installed());
        ExecutorCall<Boolean> call = offer.installed().call("logs of task " + handle.taskId(), () -> {
            output.read(handle, request(request), line -> take(now, line));
            return true;
        }, this::wake);
        synchronized (this) {
            now.call = call;
            part = now;
        }
        if (!executors.present(offer.installed())) {
            synchronized (this) {
                part = null;
            }
            return true; // the executor has just left, perhaps before this reading could be told
        }
        ExecutorThread.start("executor-logs", call);
        boolean left = awaitEnd(now, call);
        if (!left) {
            call.outcome();
        }
        return left;
    }

    private synchronized OutputRequest request(OutputRequest request) {
        return after.isEmpty() ? request : request.goingOnAfter(after);
    }

    /** Ignores lines from an executor that was given up, since the next executor delivers them again. */
    private boolean take(Part from, OutputLine line) {
        synchronized (this) {
            if (from.left) {
                return false;
            }
        }
        boolean taken = taker.test(line);
        synchronized (this) {
            if (taken && part == from && !line.position().isEmpty()) {
                after = line.position();
            }
        }
        return taken;
    }

    private synchronized void wake() {
        notifyAll();
    }

    private synchronized boolean awaitEnd(Part now, ExecutorCall<Boolean> call) throws InterruptedException {
        try {
            while (!call.returned() && !now.givenUp) {
                wait();
            }
            return now.left;
        } catch (InterruptedException e) {
            now.left = true;
            call.cancel();
            throw e;
        } finally {
            part = null;
            notifyAll();
        }
    }

    /** The executor is leaving: stops reading from it. */
    synchronized void departs(InstalledExecutor leaving) {
        Part now = part;
        if (now != null && now.executor == leaving && now.call != null) {
            now.left = true;
            now.call.cancel();
        }
    }

    /** Waits until nothing is read from the executor any more. At the deadline (nano time) the call is given up. */
    synchronized void awaitRelease(InstalledExecutor leaving, long deadline) throws InterruptedException {
        while (part != null && part.executor == leaving) {
            long left = (deadline - RunningTime.nanos()) / 1_000_000;
            if (left <= 0) {
                part.givenUp = true;
                if (part.call != null) {
                    leaving.giveUp(part.call);
                }
                notifyAll();
                return;
            }
            wait(left);
        }
    }
}
