/** Refusals, answers and recent changes, for all bundles that serve calls on a manager. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.control;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
