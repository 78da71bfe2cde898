/** {@code osmia run}: one program on some node, with its input, output and exit code. */
@NullMarked
package io.osmia.shell.internal.run;

import org.jspecify.annotations.NullMarked;
