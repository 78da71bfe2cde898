/** Lets other bundles ask what the orchestrators do with a service, or would do. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.orchestrator.queries;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
