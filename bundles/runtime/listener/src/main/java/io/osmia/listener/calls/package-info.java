/** The messages, errors and end of a single call. */
@NullMarked
package io.osmia.listener.calls;

import org.jspecify.annotations.NullMarked;
