/** The Java client of a cluster. {@link io.osmia.client.OsmiaClient} is the entry point. */
@Export
@NullMarked
@Version("1.4.0")
package io.osmia.client;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
