/** The SSH server for consoles; off by default. */
@NullMarked
package io.osmia.console.internal.ssh;

import org.jspecify.annotations.NullMarked;
