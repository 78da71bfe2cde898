/** Secrets whose values come from a plugin, by the protocol of Docker's plugins (rule 9.5.1). */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.drivers;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
