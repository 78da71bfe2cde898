/** The cluster's repository of restic, which has copies of its state and of its volumes. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.backups;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
