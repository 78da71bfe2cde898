/**
 * The Docker Engine API for swarm mode. Each route converts its request, calls the gRPC API as the caller of the request,
 * and converts the response; nothing is kept between requests. {@link io.osmia.docker.api.DockerApi} lists the routes.
 */
@NullMarked
package io.osmia.docker.api;

import org.jspecify.annotations.NullMarked;
