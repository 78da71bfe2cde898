/** Waiting for a service, and the reasons why its tasks do not run yet. */
@NullMarked
package io.osmia.shell.internal.service.progress;

import org.jspecify.annotations.NullMarked;
