/** Fuzzing of Osmia's own parsers. */
@NullMarked
package io.osmia.itests.fuzz;

import org.jspecify.annotations.NullMarked;
