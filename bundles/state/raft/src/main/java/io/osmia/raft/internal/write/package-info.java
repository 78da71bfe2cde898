/** The write path on the leader: validates transactions, packs them into log entries, and answers after the commit. */
@NullMarked
package io.osmia.raft.internal.write;

import org.jspecify.annotations.NullMarked;
