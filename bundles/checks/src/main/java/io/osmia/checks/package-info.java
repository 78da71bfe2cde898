/** The checks of a strategy. The test kit and the nodes share them, so both judge a strategy alike. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.checks;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
