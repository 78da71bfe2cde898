/** The package on a machine with a kernel of its own. */
@NullMarked
package io.osmia.itests.kernel;

import org.jspecify.annotations.NullMarked;
