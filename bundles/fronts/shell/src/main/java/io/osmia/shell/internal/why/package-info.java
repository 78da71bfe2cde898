/** {@code osmia task why}. */
@NullMarked
package io.osmia.shell.internal.why;

import org.jspecify.annotations.NullMarked;
