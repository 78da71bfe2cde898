/** Applies committed log entries to the store, and writes snapshots and digests of it. */
@NullMarked
package io.osmia.raft.internal.apply;

import org.jspecify.annotations.NullMarked;
