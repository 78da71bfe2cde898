/** Fuzzing of the parsers that are ours. */
@NullMarked
package io.osmia.itests.fuzz;

import org.jspecify.annotations.NullMarked;
