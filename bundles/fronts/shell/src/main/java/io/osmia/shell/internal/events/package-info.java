/** The commands {@code events} and {@code audit}. */
@NullMarked
package io.osmia.shell.internal.events;

import org.jspecify.annotations.NullMarked;
