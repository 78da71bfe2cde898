/**
 * The gRPC servers of a manager: one on TCP with mutual TLS, one on a unix socket with TLS or plaintext, and an
 * in-process twin of each for fronts. Their services follow the service registry, while the servers keep running.
 */
@NullMarked
package io.osmia.listener;

import org.jspecify.annotations.NullMarked;
