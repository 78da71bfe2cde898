/** The devices that connect nodes: switches, the encrypted tunnel and the gateway. */
@NullMarked
package io.osmia.network.internal.overlay;

import org.jspecify.annotations.NullMarked;
