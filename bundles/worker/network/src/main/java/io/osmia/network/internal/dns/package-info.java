/** The name server for tasks. */
@NullMarked
package io.osmia.network.internal.dns;

import org.jspecify.annotations.NullMarked;
