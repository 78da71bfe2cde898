/** The commands that set machines up and maintain them. */
@NullMarked
package io.osmia.shell.internal.machines;

import org.jspecify.annotations.NullMarked;
