package io.osmia.plugins.internal.settings;

import static io.osmia.roles.PluginConfiguration.SECRET;
import static io.osmia.store.RecordKind.PLUGIN_SETTINGS;
import io.osmia.plugins.internal.PluginWatch;
import io.osmia.roles.Clock;
import io.osmia.store.By;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.StoreLoop;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Gives the stored settings to the plugins of this manager. Workers get them from the leader, without the data of secrets. */
@Component(service = StoredSettings.class, immediate = true)
public final class StoredSettings implements Reactor {

    private final Store store;
    private final PluginWatch plugins;
    private final StoreLoop loop;

    @Activate
    public StoredSettings(@Reference Store store, @Reference Clock clock, @Reference PluginWatch plugins) {
        this.store = store;
        this.plugins = plugins;
        loop = new StoreLoop("plugin-settings", store, clock, this).start();
    }

    public static List<PluginValues> in(View view) {
        return PLUGIN_SETTINGS.keys(view).stream().map(plugin -> PLUGIN_SETTINGS.get(view, plugin)).toList();
    }

    /** The secret that a value names, if the cluster stores its data. */
    public static Optional<Secret> secret(View view, String value) {
        return !value.startsWith(SECRET) ? Optional.empty()
                : view.find(Table.SECRETS, By.name(value.substring(SECRET.length()))).stream()
                        .filter(secret -> !secret.getInternal() && !secret.getSpec().hasDriver())
                        .findFirst();
    }

    /** Applies the present state. */
    synchronized void apply() {
        View view = store.view();
        if (view.count(Table.CLUSTERS) == 0) {
            return; // the log has not been read yet
        }
        plugins.configure(in(view), value -> secret(store.view(), value));
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.RESOURCES, Table.SECRETS, Table.CLUSTERS);
    }

    @Override
    public void start(View view, Instant now) {}

    @Override
    public void commit(Commit commit, Instant now) {}

    @Override
    public void tick(Instant now) {
        apply();
    }

    @Override
    public @Nullable Instant deadline() {
        return null;
    }

    @Deactivate
    void close() {
        loop.close();
    }
}
