/** The gRPC services of this manager, and the checks in front of their methods. */
@NullMarked
package io.osmia.listener.services;

import org.jspecify.annotations.NullMarked;
