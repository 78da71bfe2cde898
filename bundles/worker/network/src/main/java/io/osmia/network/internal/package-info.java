/** The component and its loop, which bring the kernel to the leader's facts and connect tasks. */
@NullMarked
package io.osmia.network.internal;

import org.jspecify.annotations.NullMarked;
