/** From a task to a workload: state machine, runners, and the replacement of executors under running tasks. */
@NullMarked
package io.osmia.agent.internal.task;

import org.jspecify.annotations.NullMarked;
