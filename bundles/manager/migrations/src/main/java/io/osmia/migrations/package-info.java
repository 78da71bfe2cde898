/** The only code that knows the forms in which earlier releases have stored objects. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.migrations;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
