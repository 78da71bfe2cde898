/** The Docker sockets that the node mounts into its tasks. */
@NullMarked
package io.osmia.agent.internal.sockets;

import org.jspecify.annotations.NullMarked;
