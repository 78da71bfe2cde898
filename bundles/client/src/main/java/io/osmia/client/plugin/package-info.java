/** The plugins that work through the Java client: controllers and commands. */
@Export
@NullMarked
@Version("1.4.0")
package io.osmia.client.plugin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
