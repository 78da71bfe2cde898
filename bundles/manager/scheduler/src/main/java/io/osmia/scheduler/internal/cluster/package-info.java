/** The scheduler's accounting of nodes and their tasks, and rankings of nodes. */
@NullMarked
package io.osmia.scheduler.internal.cluster;

import org.jspecify.annotations.NullMarked;
