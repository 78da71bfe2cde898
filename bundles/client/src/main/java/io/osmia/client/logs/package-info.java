/** What readers of the log broker need to continue after a change of the leader. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.client.logs;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
