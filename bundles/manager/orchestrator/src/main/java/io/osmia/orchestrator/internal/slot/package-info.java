/** The one decision for each slot: its state, the demands on it, the plan, and the writes of that plan (rule 3.4). */
@NullMarked
package io.osmia.orchestrator.internal.slot;

import org.jspecify.annotations.NullMarked;
