/** The commands about cluster volumes. */
@NullMarked
package io.osmia.shell.internal.volume;

import org.jspecify.annotations.NullMarked;
