package io.osmia.api.scaling;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Measures the load of services that scale by {@code metric=NAME,target=N}. Register an implementation as an OSGi
 * service of this type. Every source has to pass {@code MetricSourceTck} in {@code osmia-tck}.
 *
 * <p>The leader calls it once in each period for each such service, one call at a time but on changing threads. A source
 * is disabled until it is replaced if a call takes longer than 5 s. Its services then keep their replicas. After an
 * exception or null, only that service does.
 */
@ConsumerType
public interface MetricSource {

    /** The name that services use: a lower-case letter, then up to 62 lower-case letters, digits and hyphens. Never changes. */
    String name();

    /** The unit of the load, for messages, such as {@code %}; empty for a plain number. */
    default String unit() {
        return "";
    }

    /** Whether {@link ScaledService#tasks} needs figures. The leader asks the nodes for them only then. Never changes. */
    default boolean readsUsage() {
        return false;
    }

    /**
     * Measures the load of the whole service; the service gets {@code load / target} replicas, rounded up. A wrong query
     * or an unreachable server is no fault of the source: return {@link Reading#missing} with the reason.
     */
    Reading measure(ScaledService service) throws InterruptedException;
}
