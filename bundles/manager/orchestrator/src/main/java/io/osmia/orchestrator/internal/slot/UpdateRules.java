package io.osmia.orchestrator.internal.slot;

import io.osmia.model.HostPorts;
import io.osmia.model.Rebalance;
import io.osmia.model.ServiceDefaults;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.FailureRatio;
import io.osmia.settings.MaxUnavailable;
import io.osmia.settings.MinRunning;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;

/**
 * The effective update or rollback settings of a service (rules 3.6.4, 12.7).
 *
 * @param rollback whether this is a rollback
 * @param parallelism the configured one; see {@link #slotsAtOnce}
 * @param delay pause after an updated slot, before the next one takes its place
 * @param action what to do when too many new tasks fail
 * @param monitor the configured monitor period; see {@link #watch} for the effective one
 * @param maxFailureRatio tolerated share of failed slots
 * @param startFirst whether the spec asks for that order; see {@link #startsFirst}
 */
public record UpdateRules(
        boolean rollback,
        long parallelism,
        Duration delay,
        UpdateConfig.FailureAction action,
        Duration monitor,
        float maxFailureRatio,
        boolean startFirst) {

    private static final UpdateConfig DEFAULT =
            UpdateConfig.newBuilder().setParallelism(1).build();

    public static UpdateRules of(Service service) {
        boolean rollback = service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED;
        UpdateConfig config = config(service.getSpec(), rollback);
        return new UpdateRules(
                rollback,
                config.getParallelism(),
                Times.of(config.getDelay()),
                config.getFailureAction(),
                config.hasMonitor() ? Times.of(config.getMonitor()) : ServiceDefaults.MONITOR,
                config.getMaxFailureRatio(),
                ((config.getOrder() == UpdateConfig.UpdateOrder.START_FIRST
                        || (AutomaticOrder.startsFirst(service.getSpec())
                                && !(rollback && service.getSpec().hasRollback())))
                        && !sharesHostPort(service))
                        || (Rebalance.isUnderWay(service) && MinRunning.of(service.getSpec()).isPresent()));
    }

    /** Whether the new task runs before the old one is stopped. Both must not write the same local data (rule 4.9.6). */
    public boolean startsFirst(View view, Service service) {
        return startFirst && !DataScheduling.writers(view, service.getSpec()).stopsFirst();
    }

    /** The effective parallelism; 0 for all. More prepared tasks than may stop would wait at the gate, and pass it in any order. */
    public long slotsAtOnce(View view, Service service) {
        ServiceSpec spec = service.getSpec();
        if (MaxUnavailable.withMinimum(spec, spec.getReplicated().getReplicas()).orElse(null) instanceof Long most
                && !startsFirst(view, service)) {
            return parallelism <= 0 ? most : Math.min(most, parallelism);
        }
        return parallelism;
    }

    /** Whether the failure action applies (rule 3.6.6). */
    public boolean failsWith(long failedSlots, long slots) {
        return action != UpdateConfig.FailureAction.CONTINUE
                && FailureRatio.isExceeded(maxFailureRatio, failedSlots, slots);
    }

    /** Whether old and new task need the same host port on the same node, which rules out start-first. */
    private static boolean sharesHostPort(Service service) {
        return service.getSpec().hasGlobal()
                && !HostPorts.of(service.getSpec().getEndpoint()).isEmpty();
    }

    private static UpdateConfig config(ServiceSpec spec, boolean rollback) {
        if (rollback) {
            return spec.hasRollback() ? spec.getRollback()
                    : DEFAULT.toBuilder().setOrderValue(spec.getUpdate().getOrderValue()).build();
        }
        return spec.hasUpdate() ? spec.getUpdate() : DEFAULT;
    }

    /**
     * The effective monitor period of a new task, and of the update after its last slot (rules 3.6.6, 3.6.7). It is
     * longer than the delay, so that a task that ends during the delay counts as a failure.
     */
    public Duration watch() {
        return delay.compareTo(monitor) >= 0 ? delay.plusSeconds(1) : monitor;
    }
}
