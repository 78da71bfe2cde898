/** Keeps idle connections known to firewalls, and closes dead ones. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.transport.liveness;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
