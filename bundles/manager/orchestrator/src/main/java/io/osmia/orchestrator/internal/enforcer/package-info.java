/** Rejects the tasks that their node no longer suits (rule 3.9). */
@NullMarked
package io.osmia.orchestrator.internal.enforcer;

import org.jspecify.annotations.NullMarked;
