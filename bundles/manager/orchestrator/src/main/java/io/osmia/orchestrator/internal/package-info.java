/** The components. Each runs reconcilers of the packages below, which decide and do not write. */
@NullMarked
package io.osmia.orchestrator.internal;

import org.jspecify.annotations.NullMarked;
