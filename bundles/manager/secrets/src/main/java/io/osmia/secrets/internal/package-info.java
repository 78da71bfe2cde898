/** How plugins are found and spoken to. */
@NullMarked
package io.osmia.secrets.internal;

import org.jspecify.annotations.NullMarked;
