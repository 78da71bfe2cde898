/** Text from and for users: text files, addresses, terminals, spelling suggestions. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.text;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
