package io.osmia.agent.internal.task;

import java.util.concurrent.Semaphore;

/**
 * The right of a runner to begin its task. Virtual threads run in the order in which they become ready: if thousands of
 * runners began at once, the heartbeat would wait behind them until the node is DOWN. So only a few have a turn, and each
 * passes it on as soon as it has to wait for something else than a processor or the journal. Belongs to the runner's thread.
 */
final class Turn {

    /** Enough to keep the journal and the processors busy; more would only take processor time from raft and heartbeats. */
    static final int AT_ONCE = Math.max(8, 4 * Runtime.getRuntime().availableProcessors());

    private final Semaphore turns;
    private boolean held;

    /** @param turns from {@link #forNode} */
    Turn(Semaphore turns) {
        this.turns = turns;
    }

    /** The turns that all runners of a node share. */
    static Semaphore forNode() {
        return new Semaphore(AT_ONCE, true);
    }

    void take() throws InterruptedException {
        turns.acquire();
        held = true;
    }

    boolean isHeld() {
        return held;
    }

    /** Does nothing when it is passed on already. */
    void passOn() {
        if (held) {
            held = false;
            turns.release();
        }
    }
}
