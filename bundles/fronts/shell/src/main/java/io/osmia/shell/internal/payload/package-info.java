/** The commands about secrets and configs. */
@NullMarked
package io.osmia.shell.internal.payload;

import org.jspecify.annotations.NullMarked;
