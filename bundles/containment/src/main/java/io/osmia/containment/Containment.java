package io.osmia.containment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers how plugins behave. One that fails {@value #PATIENCE} times in a row is set aside until it is replaced. Thread-safe.
 */
public final class Containment {

    public static final int PATIENCE = 3;

    private final Map<Long, Integer> faults = new ConcurrentHashMap<>();
    private final Map<Long, String> troubles = new ConcurrentHashMap<>();

    /** Whether the plugin is not called any more. */
    public boolean setAside(InstalledPlugin<?> plugin) {
        return !faults.isEmpty() && faults.getOrDefault(plugin.serviceId(), 0) >= PATIENCE;
    }

    /** Counts a fault; whether the plugin is set aside from now on, which one that keeps a thread is at once. */
    public boolean count(PluginFault fault) {
        int weight = fault.blocked() ? PATIENCE : 1;
        boolean aside = faults.merge(fault.plugin().serviceId(), weight, Integer::sum) >= PATIENCE;
        if (aside) {
            troubles.put(fault.plugin().serviceId(), fault.getMessage() + "; it is not used until it is replaced");
        }
        return aside;
    }

    /** Why the plugin with that registration is set aside; empty when it is not. */
    public Optional<String> trouble(long serviceId) {
        return Optional.ofNullable(troubles.get(serviceId));
    }

    /** The plugin did what it should. */
    public void success(InstalledPlugin<?> plugin) {
        if (!faults.isEmpty() && !setAside(plugin)) {
            faults.remove(plugin.serviceId());
        }
    }
}
