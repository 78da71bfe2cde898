/** The interface for policies that allow or refuse services, containers, networks and volumes. */
@Export
@NullMarked
@Version("1.1.0")
package io.osmia.api.admission;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
