/** The commands for stacks. */
@NullMarked
package io.osmia.shell.internal.stack;

import org.jspecify.annotations.NullMarked;
