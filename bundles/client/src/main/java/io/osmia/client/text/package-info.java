/**
 * Parses and formats the text forms that flags and stack files share: ports, mounts, sizes, durations. A parser throws
 * {@link IllegalArgumentException} with a message for the user. For Osmia's own fronts; not part of the public API.
 */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.client.text;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
