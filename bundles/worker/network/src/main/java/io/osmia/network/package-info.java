/** Checks of a machine for the networks of a node; they need no running node. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.network;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
