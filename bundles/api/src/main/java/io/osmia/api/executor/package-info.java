/**
 * The interfaces that an executor implements, and the tasks that it gets. Start reading at {@link
 * io.osmia.api.executor.Executor}.
 *
 * <p>Compatibility: interfaces that executors implement get no new abstract methods; new features are new optional
 * interfaces. Records get new components only at their end, and keep the former constructor. {@link
 * io.osmia.api.executor.Recovery} and the enums get no new values.
 */
@Export
@NullMarked
@Version("1.9.0")
package io.osmia.api.executor;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
