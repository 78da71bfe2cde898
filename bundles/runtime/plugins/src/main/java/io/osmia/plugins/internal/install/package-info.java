/** Keeps the active plugins of a node equal to the jars in its plugin folders. */
@NullMarked
package io.osmia.plugins.internal.install;

import org.jspecify.annotations.NullMarked;
