/** The calls of clients and nodes for the containers of {@code docker run}. */
@NullMarked
package io.osmia.containers.internal;

import org.jspecify.annotations.NullMarked;
