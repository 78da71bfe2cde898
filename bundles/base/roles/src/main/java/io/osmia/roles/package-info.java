/** Interfaces between the core bundles: leadership, roles, membership, clock, ids. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.roles;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
