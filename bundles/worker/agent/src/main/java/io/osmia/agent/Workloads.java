package io.osmia.agent;

import java.time.Duration;

/** All workloads of this node. Stopping the agent leaves them running; these methods end them. */
public interface Workloads {

    /**
     * Accepts no more tasks, stops every workload and waits until they have ended, but no longer than the bound. The
     * tasks are reported as SHUTDOWN when the agent starts the next time.
     *
     * @return whether all workloads ended in time
     */
    boolean stopAll(Duration bound);

    /**
     * Accepts no more tasks, and removes every task and every trace of it from this node (rule 6.11.14). For a node
     * that leaves its cluster or was removed from it. Waits for the removals, but no longer than the bound.
     *
     * @return whether no task is left
     */
    boolean leave(Duration bound);

    /** Accepts no more tasks, and takes all out of the traffic, before the machine shuts down (rule 6.14.11). They keep running. */
    void withdrawAll(Duration bound) throws InterruptedException;

    /** Asks the leader not to replace the tasks while the node restarts (rule 6.5.4). Returns whether it has answered in time. */
    boolean announceRestart(Duration bound) throws InterruptedException;

    /** How many tasks are starting or running. */
    int running();
}
