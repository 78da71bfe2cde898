/** The flags that describe the spec of a service. */
@NullMarked
package io.osmia.shell.internal.service.flags;

import org.jspecify.annotations.NullMarked;
