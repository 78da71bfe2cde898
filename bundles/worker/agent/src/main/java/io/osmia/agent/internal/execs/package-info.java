/** The node's side of {@code osmia task exec}. */
@NullMarked
package io.osmia.agent.internal.execs;

import org.jspecify.annotations.NullMarked;
