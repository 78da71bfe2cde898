package io.osmia.containment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the faults of plugins. A plugin that fails {@value #MAX_FAULTS} times in a row is set aside until it is
 * replaced. Thread-safe.
 */
public final class Containment {

    public static final int MAX_FAULTS = 3;

    private final Map<Long, Integer> faults = new ConcurrentHashMap<>();
    private final Map<Long, String> troubles = new ConcurrentHashMap<>();

    /** Whether the plugin is not called any more. */
    public boolean setAside(InstalledPlugin<?> plugin) {
        return !faults.isEmpty() && faults.getOrDefault(plugin.serviceId(), 0) >= MAX_FAULTS;
    }

    /** Counts a fault and returns whether the plugin is now set aside. A plugin that blocks is set aside at once. */
    public boolean count(PluginFault fault) {
        int weight = fault.blocked() ? MAX_FAULTS : 1;
        boolean aside = faults.merge(fault.plugin().serviceId(), weight, Integer::sum) >= MAX_FAULTS;
        if (aside) {
            troubles.put(fault.plugin().serviceId(), fault.getMessage() + "; it is not used until it is replaced");
        }
        return aside;
    }

    /** Why the plugin with that registration is set aside; empty when it is not. */
    public Optional<String> trouble(long serviceId) {
        return Optional.ofNullable(troubles.get(serviceId));
    }

    /** Resets the count of faults after a successful call, unless the plugin is set aside. */
    public void success(InstalledPlugin<?> plugin) {
        if (!faults.isEmpty() && !setAside(plugin)) {
            faults.remove(plugin.serviceId());
        }
    }
}
