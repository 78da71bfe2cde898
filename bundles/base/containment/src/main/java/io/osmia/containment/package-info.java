/**
 * Protects a component from the plugins that it calls, whatever their kind. It runs its work in {@link io.osmia.containment.Attempts}, marks each call
 * of a plugin on the {@link io.osmia.containment.CallTracker}, and passes each {@link io.osmia.containment.PluginFault} to its {@link io.osmia.containment.Containment}.
 */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.containment;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
