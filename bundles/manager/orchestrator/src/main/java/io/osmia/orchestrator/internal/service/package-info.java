/** An orchestrator for each service mode. The {@code *Diff} classes are pure functions that compute which tasks to add and to stop. */
@NullMarked
package io.osmia.orchestrator.internal.service;

import org.jspecify.annotations.NullMarked;
