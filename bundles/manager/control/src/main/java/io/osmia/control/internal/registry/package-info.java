/** A client for registries of images, by the OCI distribution protocol. */
@NullMarked
package io.osmia.control.internal.registry;

import org.jspecify.annotations.NullMarked;
