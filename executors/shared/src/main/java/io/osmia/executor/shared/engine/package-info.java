/** What the executors for Docker and Podman do alike, apart from their libraries for HTTP and JSON. */
@NullMarked
package io.osmia.executor.shared.engine;

import org.jspecify.annotations.NullMarked;
