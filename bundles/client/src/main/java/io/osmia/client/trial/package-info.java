/** Changes as values, and their trials on the leader, for Osmia's own fronts. Not part of the public API. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.client.trial;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
