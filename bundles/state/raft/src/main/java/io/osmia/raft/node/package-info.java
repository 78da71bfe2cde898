/** The entry points for a node: its member of the raft group, and its state directory. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.raft.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
