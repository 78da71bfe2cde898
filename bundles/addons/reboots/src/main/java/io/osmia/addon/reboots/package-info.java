/** Rounds of reboots, by command or in a window. */
@NullMarked
package io.osmia.addon.reboots;

import org.jspecify.annotations.NullMarked;
