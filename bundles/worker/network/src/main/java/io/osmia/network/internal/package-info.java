/** Implementation; not exported. */
@NullMarked
package io.osmia.network.internal;

import org.jspecify.annotations.NullMarked;
