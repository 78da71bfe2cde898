/** Finds what keeps networks from working on this machine. */
@NullMarked
package io.osmia.network.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
