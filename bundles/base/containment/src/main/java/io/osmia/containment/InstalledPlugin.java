package io.osmia.containment;

import org.osgi.framework.Version;

/**
 * A registered plugin. Where the SPI promises calls from one thread at a time, each call holds the lock of this object,
 * because several components may use the plugin. The time limit of a call includes the wait for the lock.
 *
 * @param plugin the object to call
 * @param name its name
 * @param version version of its bundle
 * @param serviceId OSGi service id, which is never reused
 */
public record InstalledPlugin<T>(T plugin, String name, Version version, long serviceId) {

    /** Whether this plugin replaces another of the same name: the higher version wins, then the later registration. */
    public boolean supersedes(InstalledPlugin<T> other) {
        int order = version.compareTo(other.version);
        return order > 0 || (order == 0 && serviceId > other.serviceId);
    }

    /** Name and version, for people. */
    public String label() {
        return name + "@" + version;
    }
}
