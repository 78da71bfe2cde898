/** The calls of the API, one class for each kind of object. They work on any store, also on a fork. */
@Export
@NullMarked
@Version("0.1.0")
package io.osmia.control.calls;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
