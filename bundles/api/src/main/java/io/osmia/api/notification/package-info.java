/** The problems of a cluster, and the interface for plugins that tell people and programs about them. */
@Export
@NullMarked
@Version("1.2.0")
package io.osmia.api.notification;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
