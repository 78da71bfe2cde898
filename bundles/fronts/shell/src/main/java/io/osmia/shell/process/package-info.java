/** What a command gets from the process that runs it, and the exit code that it returns. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.shell.process;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
