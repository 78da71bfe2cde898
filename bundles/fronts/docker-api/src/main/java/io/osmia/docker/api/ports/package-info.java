/** The socket and the port on which a node serves the Docker API. */
@NullMarked
package io.osmia.docker.api.ports;

import org.jspecify.annotations.NullMarked;
