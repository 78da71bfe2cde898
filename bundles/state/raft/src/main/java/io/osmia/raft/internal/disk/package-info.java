/** Osmia's own files and formats in the state directory, and the free space there. */
@NullMarked
package io.osmia.raft.internal.disk;

import org.jspecify.annotations.NullMarked;
