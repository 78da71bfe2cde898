/** The leader's side of {@code osmia task exec}: connects the call of a client with a call of the task's node. */
@NullMarked
package io.osmia.dispatcher.internal.execs;

import org.jspecify.annotations.NullMarked;
