/** The process that passes IPv6 visitors to published ports. Its classes use the JDK alone, since it runs without the node's jars. */
@NullMarked
package io.osmia.network.internal.relay;

import org.jspecify.annotations.NullMarked;
