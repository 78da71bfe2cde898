/** The table of the settings of a node. Flags, keys of files, their checks, the help and the manual come from it. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.settings.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
