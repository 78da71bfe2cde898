/** The commands that filter the output of other commands, in a pipe of a shell inside the node. */
@NullMarked
package io.osmia.shell.internal.filter;

import org.jspecify.annotations.NullMarked;
