/** Deletes ended tasks (rule 3.7). */
@NullMarked
package io.osmia.orchestrator.internal.reaper;

import org.jspecify.annotations.NullMarked;
