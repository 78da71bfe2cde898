/** Starts Ratis, restarts it after a failure, and follows this manager's leadership and membership. */
@NullMarked
package io.osmia.raft.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
