package io.osmia.roles;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Replaces an executor while its workloads run. The worker of this node provides this service; the plugin installer
 * uses it, from one thread, for one exchange at a time:
 *
 * <pre>
 * objection → begin → (old bundle stops, new one starts) → takenOver → close
 * </pre>
 *
 * If the new executor does not take over, its bundle is stopped, the old one is started, and {@code takenOver} is
 * called again for the old one. For a change of settings, both are the same bundle.
 */
public interface ExecutorExchange {

    /**
     * Why an executor with these properties cannot take over the workloads of this node; empty when it can. Changes
     * nothing.
     *
     * @param kind kind of the executor
     * @param handleVersions versions of handles that it can recover
     */
    Optional<String> objection(String kind, Set<Integer> handleVersions);

    /** How many workloads an executor of that kind has to recover. */
    int workloads(String kind);

    /** Why the executor of that bundle does not work; empty when it works or there is none. */
    Optional<String> trouble(long bundle);

    /** Whether a {@code task exec} still needs the classes of that bundle, whose executor may have left. */
    boolean hasSessions(long bundle);

    /**
     * Takes the old executors out of use: they get no new tasks, their running calls are cancelled, except that calls
     * which stop a workload get some more time; then they detach. The workloads keep running, and the tasks keep their
     * state. Returns within 1 s if the old executors react to interrupts; calls that ignore them are given up after
     * about 2 s.
     *
     * @param kind kind of the new executor
     * @param former ids of the bundles that leave
     * @param newcomer id of the bundle that will arrive
     */
    Exchange begin(String kind, Set<Long> former, long newcomer);

    /** An exchange in progress. */
    interface Exchange extends AutoCloseable {

        /**
         * Waits until the executor of that bundle has arrived, has observed every workload, and is in use.
         *
         * @return empty on success; otherwise the reason, and the executor has only been asked about workloads, not
         *     used
         */
        default Optional<String> takenOver(long bundle, Duration bound) {
            return takenOver(bundle, bound, Optional::empty);
        }

        /** @param veto is asked last, before the executor is put to use */
        Optional<String> takenOver(long bundle, Duration bound, Supplier<Optional<String>> veto);

        /** Ends the exchange. If no executor has taken over, the tasks wait for one. */
        @Override
        void close();
    }
}
