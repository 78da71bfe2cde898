/** The interface for the sources of the metrics by which services scale. */
@Export
@NullMarked
@Version("1.0.0")
package io.osmia.api.scaling;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
