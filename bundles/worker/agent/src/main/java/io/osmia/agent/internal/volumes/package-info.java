/** The cluster volumes on this node: their storage drivers publish them as folders, which tasks mount. */
@NullMarked
package io.osmia.agent.internal.volumes;

import org.jspecify.annotations.NullMarked;
