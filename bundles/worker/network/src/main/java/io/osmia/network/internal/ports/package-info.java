/** Published ports, and the outgoing traffic of tasks. */
@NullMarked
package io.osmia.network.internal.ports;

import org.jspecify.annotations.NullMarked;
