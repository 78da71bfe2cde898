/** Requests of the Docker Engine API to the container engine of any node. */
@Export
@NullMarked
@Version("0.2.0")
package io.osmia.client.engine;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
