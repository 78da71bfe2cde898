package io.osmia.roles;

import io.osmia.wire.osmia.PluginImpact;
import java.util.List;
import java.util.Optional;

/** Tries the change of a plugin against the running tasks. The scheduler of a manager and the agent each provide this service. */
public interface PluginTrials {
    /** Whether it knows the plugins with this interface. */
    boolean covers(Class<?> serviceType);

    /**
     * Notes what works before the change, so that no older fault counts against it. Calls plugins.
     *
     * @param former id of the plugin's bundle; negative for a new plugin
     * @return empty if no task can be harmed
     */
    Optional<Trial> begin(long former);

    /** What follows from the declarations of an installed bundle that has not started. */
    default List<PluginImpact> beforeStart(long candidate) {
        return List.of();
    }

    /** One change. Used by one thread. */
    interface Trial extends AutoCloseable {
        /**
         * What would no longer work with that bundle in place of the former one.
         *
         * @param candidate id of a bundle that has started and is not in use; negative for a removal
         */
        List<PluginImpact> impacts(long candidate);

        /** Keeps the former bundle out of use until the trial is closed, because it is the candidate too: it gets other settings. */
        default void withhold() {}

        @Override
        default void close() {}
    }
}
