/** Runs programs of the machine, for plugins and for Osmia itself. */
@Export
@NullMarked
@Version("1.0.0")
package io.osmia.api.program;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
