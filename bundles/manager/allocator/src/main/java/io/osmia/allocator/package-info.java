/** Assigns subnets, addresses and ports to networks, services, tasks and nodes. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.allocator;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
