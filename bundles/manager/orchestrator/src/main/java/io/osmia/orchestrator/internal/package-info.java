/**
 * Implementation; not exported.
 *
 * <p>The {@code *Loop} classes are the components; each runs one reconciler, which decides and does not write.
 * {@link io.osmia.orchestrator.internal.ServiceOrchestrator} is the base of the orchestrators for replicated services,
 * global services and jobs. Pure functions ({@code ReplicatedPlan}, {@code GlobalPlan}, {@code JobPlan}) compute the
 * tasks that a service needs. {@link io.osmia.orchestrator.internal.RestartSupervisor} (rule 3.4) and
 * {@link io.osmia.orchestrator.internal.Updates} (rule 3.6) hold the state that is not in the store, such as deadlines.
 */
@NullMarked
package io.osmia.orchestrator.internal;

import org.jspecify.annotations.NullMarked;
