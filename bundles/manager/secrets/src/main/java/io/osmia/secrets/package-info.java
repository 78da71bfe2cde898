/** Secrets whose values come from a provider (rule 9.5.1). */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.secrets;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
