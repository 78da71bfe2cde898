/** Gogo sessions inside a manager, with the commands of the command line and the rights of a role. */
@NullMarked
package io.osmia.console.internal.gogo;

import org.jspecify.annotations.NullMarked;
