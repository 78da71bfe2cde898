/** Sends nodes the facts of the networks in which they have tasks. */
@NullMarked
package io.osmia.dispatcher.internal.networks;

import org.jspecify.annotations.NullMarked;
