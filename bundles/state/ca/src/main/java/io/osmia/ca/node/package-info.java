/** The entry points for a node: it gets, stores and renews its certificate, and as the leader changes the root. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.ca.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
