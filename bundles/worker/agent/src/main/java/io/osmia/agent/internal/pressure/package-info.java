/** Finds lasting pressure on the machine's CPUs, memory and disks, and the tasks that cause it. */
@NullMarked
package io.osmia.agent.internal.pressure;

import org.jspecify.annotations.NullMarked;
