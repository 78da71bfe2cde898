/** The client of the node's container engine. */
@NullMarked
package io.osmia.proxy.internal.engine;

import org.jspecify.annotations.NullMarked;
