/** Measures the processor and memory that the tasks of this node use, on request. */
@NullMarked
package io.osmia.agent.internal.usage;

import org.jspecify.annotations.NullMarked;
