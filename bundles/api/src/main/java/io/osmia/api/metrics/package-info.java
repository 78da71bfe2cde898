/** The metrics that a plugin shows on its node's endpoint. */
@Export
@NullMarked
@Version("1.0.0")
package io.osmia.api.metrics;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
