/** Reaches machines and their control sockets with the system's {@code ssh}. */
@NullMarked
package io.osmia.shell.internal.ssh;

import org.jspecify.annotations.NullMarked;
