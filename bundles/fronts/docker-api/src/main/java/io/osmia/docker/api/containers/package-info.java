/** The cluster as one Docker host: the routes of a single engine, answered by the engines of the nodes. */
@NullMarked
package io.osmia.docker.api.containers;

import org.jspecify.annotations.NullMarked;
