/** Whether a service has reached its spec, and how its update has ended. Managers and clients share these rules. No I/O. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.settings.convergence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
