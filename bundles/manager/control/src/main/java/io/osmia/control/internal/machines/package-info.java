/** The leader's view of the disks, memory and clocks of nodes, and its relay to their engines. */
@NullMarked
package io.osmia.control.internal.machines;

import org.jspecify.annotations.NullMarked;
