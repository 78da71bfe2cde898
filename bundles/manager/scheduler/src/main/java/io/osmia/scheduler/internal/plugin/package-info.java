/** The installed placement plugins, and the checks of their answers. */
@NullMarked
package io.osmia.scheduler.internal.plugin;

import org.jspecify.annotations.NullMarked;
