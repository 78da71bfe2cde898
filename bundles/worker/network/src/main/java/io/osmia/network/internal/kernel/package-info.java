/** Access to the network of this machine: programs, namespaces, tables of nftables, tracked flows. */
@NullMarked
package io.osmia.network.internal.kernel;

import org.jspecify.annotations.NullMarked;
