/** Prepares, reads and restores the files of a raft group while Ratis is closed. */
@NullMarked
package io.osmia.raft.internal.recovery;

import org.jspecify.annotations.NullMarked;
