/** The answers of {@code osmia.v1.Stacks}. */
@NullMarked
package io.osmia.stack.internal.api;

import org.jspecify.annotations.NullMarked;
