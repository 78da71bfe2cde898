/** The interface between the HTTP server and the fronts that answer its requests. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.http;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
