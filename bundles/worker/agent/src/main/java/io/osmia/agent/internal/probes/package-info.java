/** Runs single probes for readiness and roles. */
@NullMarked
package io.osmia.agent.internal.probes;

import org.jspecify.annotations.NullMarked;
