/** The thin client: a manager runs short commands for the command line, because it has their classes loaded and compiled. */
@NullMarked
package io.osmia.shell.internal.thin;

import org.jspecify.annotations.NullMarked;
