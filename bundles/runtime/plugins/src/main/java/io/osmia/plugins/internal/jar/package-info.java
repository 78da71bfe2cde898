/** Reads and validates the jar of a plugin. */
@NullMarked
package io.osmia.plugins.internal.jar;

import org.jspecify.annotations.NullMarked;
