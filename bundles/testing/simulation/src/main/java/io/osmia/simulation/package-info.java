/** The control plane of a cluster on one thread and a virtual clock, with everything that can go wrong in it. */
@NullMarked
package io.osmia.simulation;

import org.jspecify.annotations.NullMarked;
