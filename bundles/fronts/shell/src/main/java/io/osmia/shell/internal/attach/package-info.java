/** {@code osmia shell}, which opens a session inside a node. */
@NullMarked
package io.osmia.shell.internal.attach;

import org.jspecify.annotations.NullMarked;
