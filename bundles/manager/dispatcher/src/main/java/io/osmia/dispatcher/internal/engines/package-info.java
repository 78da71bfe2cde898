/** The leader's side of requests to the container engines of nodes. */
@NullMarked
package io.osmia.dispatcher.internal.engines;

import org.jspecify.annotations.NullMarked;
