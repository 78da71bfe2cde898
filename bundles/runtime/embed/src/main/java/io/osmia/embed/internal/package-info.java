/** The OSGi framework in which a node runs. */
@NullMarked
package io.osmia.embed.internal;

import org.jspecify.annotations.NullMarked;
