/** The limit for the memory that requests and answers take in a node. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.transport.memory;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
