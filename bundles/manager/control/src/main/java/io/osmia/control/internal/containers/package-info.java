/** The containers of {@code docker run} on the leader. */
@NullMarked
package io.osmia.control.internal.containers;

import org.jspecify.annotations.NullMarked;
