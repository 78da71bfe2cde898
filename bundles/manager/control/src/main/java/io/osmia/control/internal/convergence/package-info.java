/** The Convergence service: how far services are from their specs, as streams. */
@NullMarked
package io.osmia.control.internal.convergence;

import org.jspecify.annotations.NullMarked;
