/** Tab completion for the shells of a node. */
@NullMarked
package io.osmia.shell.internal.completion;

import org.jspecify.annotations.NullMarked;
