/** One running instance of Ratis: its settings, port, threads and requests. */
@NullMarked
package io.osmia.raft.internal.ratis;

import org.jspecify.annotations.NullMarked;
