/** The arguments of the commands that the launcher runs without a node. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.shell.offline;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
