/** How plugins are found and spoken to. */
@NullMarked
package io.osmia.drivers.internal;

import org.jspecify.annotations.NullMarked;
