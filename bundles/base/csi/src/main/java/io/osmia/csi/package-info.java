/**
 * The storage drivers of cluster volumes. They are programs of their own that speak the Container Storage Interface (CSI): the
 * leader has them make volumes, and the agent of a node has them mount volumes there.
 */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.csi;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
