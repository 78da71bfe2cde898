/** Runs restic, the program that stores the backups of the cluster and of local volumes. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.restic;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
