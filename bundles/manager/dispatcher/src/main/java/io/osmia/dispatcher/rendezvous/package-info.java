/** Connects the call of a client with a call that a node opens for it. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.dispatcher.rendezvous;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
