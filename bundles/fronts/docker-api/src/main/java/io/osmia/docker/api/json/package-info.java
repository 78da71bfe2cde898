/** Conversion between Docker's JSON and SwarmKit's messages, by the table in the resource {@code shapes.txt}. */
@NullMarked
package io.osmia.docker.api.json;

import org.jspecify.annotations.NullMarked;
