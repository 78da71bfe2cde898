/** Decides when a task starts: restart policies, dependencies, and the wait for former tasks and lost nodes. */
@NullMarked
package io.osmia.orchestrator.internal.start;

import org.jspecify.annotations.NullMarked;
