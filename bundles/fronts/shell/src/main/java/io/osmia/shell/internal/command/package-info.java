/** The base of all commands: the connection to a node, failures, shared options, the tree of commands. */
@NullMarked
package io.osmia.shell.internal.command;

import org.jspecify.annotations.NullMarked;
