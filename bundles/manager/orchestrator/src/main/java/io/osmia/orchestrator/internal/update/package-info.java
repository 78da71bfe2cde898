/** Replaces running tasks slot by slot: rolling updates, rollbacks, and moves away from drained nodes. */
@NullMarked
package io.osmia.orchestrator.internal.update;

import org.jspecify.annotations.NullMarked;
