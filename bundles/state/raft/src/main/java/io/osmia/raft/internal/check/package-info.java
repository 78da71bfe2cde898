/** Verifies the files of Ratis before Ratis opens them. */
@NullMarked
package io.osmia.raft.internal.check;

import org.jspecify.annotations.NullMarked;
