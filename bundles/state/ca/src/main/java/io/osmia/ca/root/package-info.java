/** The root CA of a cluster, and the join tokens that identify it. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.ca.root;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
