/** Rules and text formats of the objects, on which managers, workers and clients agree. No I/O and no state. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.model;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
