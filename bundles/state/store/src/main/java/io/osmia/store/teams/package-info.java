/** The part of the store that the members of a team see. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.store.teams;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
