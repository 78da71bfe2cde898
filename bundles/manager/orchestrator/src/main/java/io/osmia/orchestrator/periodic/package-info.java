/** Jobs that run by the clock (rules 3.3.7 to 3.3.11). */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.orchestrator.periodic;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
