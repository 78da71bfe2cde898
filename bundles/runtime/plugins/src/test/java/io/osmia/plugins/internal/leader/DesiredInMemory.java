package io.osmia.plugins.internal.leader;

import io.osmia.roles.DesiredPlugins;
import io.osmia.wire.osmia.DesiredPlugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A cluster's desired plugins, in memory instead of a store. Changes are numbered. */
final class DesiredInMemory implements DesiredPlugins {

    private final Map<String, DesiredPlugin> plugins = new ConcurrentSkipListMap<>();
    private final AtomicInteger changes = new AtomicInteger();

    DesiredPluginWriter wishes() {
        return new DesiredPluginWriter(1, this, () -> "change-" + changes.incrementAndGet());
    }

    @Override
    public List<DesiredPlugin> list() {
        return List.copyOf(plugins.values());
    }

    @Override
    public Optional<String> put(long term, DesiredPlugin plugin) {
        plugins.put(plugin.getSymbolicName(), plugin);
        return Optional.empty();
    }
}
