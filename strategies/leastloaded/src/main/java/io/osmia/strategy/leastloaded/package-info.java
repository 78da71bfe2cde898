/** Places tasks on the nodes with the lowest CPU and memory load. */
@NullMarked
package io.osmia.strategy.leastloaded;

import org.jspecify.annotations.NullMarked;
