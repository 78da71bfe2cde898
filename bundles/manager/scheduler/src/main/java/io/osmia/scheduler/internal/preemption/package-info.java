/** Finds the tasks that give way to one of a higher priority (rule 4.7). */
@NullMarked
package io.osmia.scheduler.internal.preemption;

import org.jspecify.annotations.NullMarked;
