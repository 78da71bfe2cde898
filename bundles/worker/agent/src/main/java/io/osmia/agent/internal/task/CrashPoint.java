package io.osmia.agent.internal.task;

/**
 * Points in the life of a task at which the node may be killed, in order. After each of them the next start has to
 * recover without starting the workload a second time. Tests end the task's runner at these points.
 */
enum CrashPoint {
    /** The task is in the journal, without a handle. */
    TASK_JOURNALLED,
    /** The executor has made a handle, which is not stored yet. */
    HANDLE_MADE,
    /** The handle is on disk. */
    HANDLE_JOURNALLED,
    /** The workload is prepared; the journal does not say so yet. */
    WORKLOAD_PREPARED,
    /** STARTING is on disk; nobody was told yet. */
    STARTING_JOURNALLED,
    /** STARTING was reported; nothing was started yet. */
    STARTING_REPORTED,
    /** The workload runs; the journal does not say so yet. */
    WORKLOAD_STARTED,
    /** RUNNING is on disk; nobody was told yet. */
    RUNNING_JOURNALLED,
    /** RUNNING was reported. */
    RUNNING_REPORTED,
    /** The workload has ended; the journal does not say so yet. */
    END_SEEN,
    /** The final state is on disk; nobody was told yet. */
    END_JOURNALLED,
    /** The final state was reported. */
    END_REPORTED,
    /** The journal says that the task is being removed; its workload still exists. */
    REMOVAL_JOURNALLED,
    /** The workload is removed; the journal still has the task. */
    WORKLOAD_REMOVED;

    /** Is told of each point that a task reaches. */
    @FunctionalInterface
    interface Watcher {

        /**
         * @throws InterruptedException to end the task's runner at this point
         */
        void at(CrashPoint point, String taskId) throws InterruptedException;

        /** For production: does nothing. */
        Watcher NOBODY = (point, taskId) -> {};
    }
}
