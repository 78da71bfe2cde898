/** Imports the objects of a Docker swarm from a copy of the state directory of one of its managers. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.importer;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
