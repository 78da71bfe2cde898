package io.osmia.agent.internal.probes;

import java.time.Duration;

/** The outcome of one run of a probe. */
public sealed interface ProbeOutcome {

    record Passed() implements ProbeOutcome {}

    /** @param reason never has output of the task, which may be secret and differ each time */
    record Failed(String reason) implements ProbeOutcome {}

    /** The executor, its engine or the node's networks are away. The last result stands. */
    record Unknown() implements ProbeOutcome {}

    /** The task has not answered in time. It may only be busy. */
    record Late(Duration timeout) implements ProbeOutcome {}
}
