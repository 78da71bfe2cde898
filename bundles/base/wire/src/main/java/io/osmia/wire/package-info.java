/** The protocol itself: the options of its methods and fields, its encoding, and its fixed names. */
@NullMarked
package io.osmia.wire;

import org.jspecify.annotations.NullMarked;
