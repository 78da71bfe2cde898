/** Connects the call of a client with a call that a node opens for it, since the leader cannot call a node. */
@NullMarked
package io.osmia.dispatcher.internal.rendezvous;

import org.jspecify.annotations.NullMarked;
