/** Decides about the tasks of containers, without clock, randomness or I/O. */
@NullMarked
package io.osmia.containers.internal.tasks;

import org.jspecify.annotations.NullMarked;
