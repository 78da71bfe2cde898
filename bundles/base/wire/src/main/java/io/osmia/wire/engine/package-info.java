/** Rules for requests of the Docker Engine API that managers and nodes share. */
@NullMarked
package io.osmia.wire.engine;

import org.jspecify.annotations.NullMarked;
