/** The interfaces for plugins and their value types. Plugins see nothing else of Osmia. */
@Export
@NullMarked
@Version("1.1.0")
package io.osmia.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
