/** The metrics cpu, memory and prometheus, by which services scale. */
@NullMarked
package io.osmia.metric.load;

import org.jspecify.annotations.NullMarked;
