package io.osmia.roles;

import io.osmia.wire.osmia.DesiredPlugin;
import java.util.List;
import java.util.Optional;

/** The plugins that all nodes of the cluster should have. Registered on managers only, since it needs the store. */
public interface DesiredPlugins {

    List<DesiredPlugin> list();

    /**
     * Stores the plugin, replacing the entry with the same symbolic name; waits for the commit.
     *
     * @param term of the caller's leadership
     * @return the reason for a failure; empty on success
     */
    Optional<String> put(long term, DesiredPlugin plugin);
}
