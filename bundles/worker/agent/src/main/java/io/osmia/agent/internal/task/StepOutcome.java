package io.osmia.agent.internal.task;

import io.osmia.api.executor.TaskExit;

/** The result of a step. */
public sealed interface StepOutcome {

    /** The step succeeded. */
    record Done() implements StepOutcome {}

    /** The workload ended. */
    record Exited(TaskExit exit) implements StepOutcome {}

    /** The step failed; after a temporary failure it is tried again. */
    record Failed(String err, boolean temporary) implements StepOutcome {}

    /** The step was interrupted. It is repeated if it is still the next one. */
    record Cancelled() implements StepOutcome {}
}
