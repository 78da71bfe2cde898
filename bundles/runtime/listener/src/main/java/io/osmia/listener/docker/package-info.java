/** The sockets on which a node offers the Docker Engine API. The routes are in the front, {@code docker-api}. */
@NullMarked
package io.osmia.listener.docker;

import org.jspecify.annotations.NullMarked;
