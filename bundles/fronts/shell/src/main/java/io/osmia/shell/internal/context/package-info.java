/** {@code osmia context}. */
@NullMarked
package io.osmia.shell.internal.context;

import org.jspecify.annotations.NullMarked;
