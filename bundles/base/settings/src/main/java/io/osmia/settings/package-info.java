/** The labels {@code osmia.*} that configure a service: their table, their values and their rules. No I/O. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.settings;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
