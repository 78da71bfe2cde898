package com.example.farm;

/** Java code that runs as a task. A part may run twice: a node can end after the work and before its report. */
@FunctionalInterface
interface Job {

    /**
     * Has to end soon after its thread was interrupted.
     *
     * @param part the slot of the task
     */
    void run(int part) throws Exception;
}
