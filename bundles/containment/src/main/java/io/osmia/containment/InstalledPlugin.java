package io.osmia.containment;

import org.osgi.framework.Version;

/**
 * A plugin that is there. Strategies and filters are promised calls from one thread at a time, but the scheduler and a
 * shadow may use the same one: so each call holds the lock of this object. Only another call of the same plugin waits for
 * it, and the time limit of calls includes that.
 *
 * @param plugin the object to call
 * @param name its name
 * @param version version of its bundle
 * @param serviceId number of its registration, never used again for another one
 */
public record InstalledPlugin<T>(T plugin, String name, Version version, long serviceId) {

    /** Of two with the same name the one to use: the higher version, then the later registration. */
    public boolean supersedes(InstalledPlugin<T> other) {
        int order = version.compareTo(other.version);
        return order > 0 || (order == 0 && serviceId > other.serviceId);
    }

    /** Name and version, for people. */
    public String label() {
        return name + "@" + version;
    }
}
