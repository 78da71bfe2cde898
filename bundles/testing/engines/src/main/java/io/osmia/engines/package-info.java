/**
 * Separate container engines for tests, with their own folders, sockets and network namespaces, and an image of
 * busybox; and a storage driver.
 */
@NullMarked
package io.osmia.engines;

import org.jspecify.annotations.NullMarked;
