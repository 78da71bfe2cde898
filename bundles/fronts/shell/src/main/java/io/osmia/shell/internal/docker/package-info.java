/** {@code osmia docker}: sets the {@code docker} command up for a cluster. */
@NullMarked
package io.osmia.shell.internal.docker;

import org.jspecify.annotations.NullMarked;
