/** The part of {@code osmia node doctor} that concerns networks. It changes nothing on the machine. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.network.diagnosis;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
