/** The tree of all commands: runs one of them, and writes their help, manual pages and completion scripts. */
@NullMarked
package io.osmia.shell.internal.tree;

import org.jspecify.annotations.NullMarked;
