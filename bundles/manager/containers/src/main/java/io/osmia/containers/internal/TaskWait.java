package io.osmia.containers.internal;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.wire.osmia.EngineOutcome;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets a call wait for changes of a container's task, and keeps the engine's answer for it. */
final class TaskWait {

    private final BooleanSupplier closed;
    private final Semaphore changes = new Semaphore(0);
    private volatile EngineOutcome outcome = EngineOutcome.getDefaultInstance();

    /** @param closed whether the leadership has ended */
    TaskWait(BooleanSupplier closed) {
        this.closed = closed;
    }

    void wake() {
        changes.release();
    }

    /** Called before the store has the consequences of the answer. */
    void answered(EngineOutcome answer) {
        outcome = answer;
    }

    EngineOutcome outcome() {
        return outcome;
    }

    /** Waits for the next change, at most one second. */
    void pause() {
        try {
            if (changes.tryAcquire(1, TimeUnit.SECONDS)) {
                changes.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closed.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new Refusal(Status.Code.UNAVAILABLE, "the leader has changed before the engine answered;"
                    + " 'docker ps -a' shows the outcome").exception();
        }
    }
}
