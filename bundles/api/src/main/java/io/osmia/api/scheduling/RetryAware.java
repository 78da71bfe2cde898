package io.osmia.api.scheduling;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * For a strategy, filter or evaluator whose answers depend on outside data, such as prices or a calendar. Implement it in the same class.
 */
@ConsumerType
public interface RetryAware {

    /**
     * Called on a manager before the plugin is used, and again when the node becomes a manager anew. It must not block.
     *
     * @param retry makes the scheduler try all waiting tasks again within two seconds. Run it when the data have changed. It is
     *     thread-safe, never blocks, and does nothing unless this manager leads
     */
    void retryWith(Runnable retry);
}
