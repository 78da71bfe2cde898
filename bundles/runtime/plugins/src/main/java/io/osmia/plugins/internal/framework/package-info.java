/** Installs, checks, starts and replaces the bundles of plugins in the OSGi framework. */
@NullMarked
package io.osmia.plugins.internal.framework;

import org.jspecify.annotations.NullMarked;
