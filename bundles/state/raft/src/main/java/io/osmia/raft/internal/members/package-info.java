/** Lists and changes the members of the raft group. */
@NullMarked
package io.osmia.raft.internal.members;

import org.jspecify.annotations.NullMarked;
