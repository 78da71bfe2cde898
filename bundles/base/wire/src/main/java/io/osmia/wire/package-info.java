/** Formats and rules of the protocol that several bundles need. No I/O and no state. */
@NullMarked
package io.osmia.wire;

import org.jspecify.annotations.NullMarked;
