/** Shared parts of gRPC and TLS connections: handshakes, the caller, calls that are repeated. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
