/** Sockets, TLS and threads of the gRPC servers. */
@NullMarked
package io.osmia.listener.server;

import org.jspecify.annotations.NullMarked;
