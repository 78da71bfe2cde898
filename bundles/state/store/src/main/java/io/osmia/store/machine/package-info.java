/** The state machine behind a store, and the stores that need no replication. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.store.machine;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
