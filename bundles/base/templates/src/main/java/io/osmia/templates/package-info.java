/** Expands templates in the language of Go's {@code text/template}, as far as specs use it (rule 9.6.1). */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.templates;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
