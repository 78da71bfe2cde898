package io.osmia.plugins.internal.follower;

import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.PluginInstaller;
import io.osmia.roles.PluginConfiguration;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Secret;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The cluster's settings that the plugins of this node have: the stored ones, and over them those on trial. Thread-safe. */
public final class LocalSettings implements SettingsOrders {

    private final PluginInstaller plugins;
    private final PluginConfiguration configuration;
    /** At most one thread, which ends when it is idle. */
    private final Executor thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("plugin-trials").factory());

    // Both maps have the names of plugins as keys, and are guarded by this.
    private final Map<String, PluginValues> stored = new TreeMap<>();
    private final Map<String, PluginValues> onTrial = new TreeMap<>();
    /** Whether there may be a trial to end; most nodes never need the thread. */
    private volatile boolean tried;
    private volatile boolean informed;
    private volatile Function<String, Optional<Secret>> secretOfValue = _ -> Optional.empty();

    public LocalSettings(PluginInstaller plugins, PluginConfiguration configuration) {
        this.plugins = plugins;
        this.configuration = configuration;
    }

    /**
     * Replaces the stored settings, and waits until the components have them.
     *
     * @param secrets finds the secret that a value names; a worker has none
     */
    public synchronized void store(List<PluginValues> settings, Function<String, Optional<Secret>> secrets) {
        secretOfValue = secrets;
        stored.clear();
        settings.forEach(values -> stored.put(values.getName(), values));
        informed = true;
        deliver();
    }

    @Override
    public CompletableFuture<Optional<String>> trial(PluginValues values, TrialReport report) {
        tried = true;
        return CompletableFuture.supplyAsync(() -> refusal(values, report), thread).exceptionally(failure -> {
            end(values.getName());
            return Optional.of(configuration.withoutSecrets(String.valueOf(failure.getCause())));
        });
    }

    @Override
    public CompletableFuture<List<PluginSetting>> effective(String plugin) {
        return CompletableFuture.supplyAsync(() -> {
            plugins.load(jar -> jar.name().equals(plugin));
            return configuration.declared(plugin);
        }, thread);
    }

    private Optional<String> refusal(PluginValues values, TrialReport report) {
        // A manager that is behind the leader would refuse good values for the lack of a new secret.
        boolean behind = !informed || values.getValuesMap().values().stream()
                .anyMatch(
                        value -> value.startsWith(PluginConfiguration.SECRET) && secretOfValue.apply(value).isEmpty());
        if (isInUse(values)) {
            return Optional.empty();
        }
        Optional<String> refusal = behind ? Optional.empty()
                : plugins.reconfigure(values.getName(), () -> begin(values), () -> end(values.getName()), report);
        if (!isInUse(values)) {
            end(values.getName()); // an earlier trial is over, even if this one did not begin
        }
        return refusal;
    }

    @Override
    public void endTrials() {
        if (tried) {
            thread.execute(() -> pluginsOnTrial().forEach(this::end));
        }
    }

    private synchronized List<String> pluginsOnTrial() {
        return List.copyOf(onTrial.keySet());
    }

    private synchronized boolean isInUse(PluginValues values) {
        return values.equals(onTrial.getOrDefault(values.getName(), storedOf(values.getName())));
    }

    private PluginValues storedOf(String plugin) {
        return stored.getOrDefault(plugin, PluginValues.newBuilder().setName(plugin).build());
    }

    private synchronized void begin(PluginValues values) {
        onTrial.put(values.getName(), values);
        deliver();
    }

    private synchronized void end(String plugin) {
        if (onTrial.remove(plugin) != null) {
            deliver();
        }
    }

    /** A trial ends when its values are stored; the components then see no further change. */
    private void deliver() {
        onTrial.values().removeIf(values -> values.equals(storedOf(values.getName())));
        Map<String, PluginValues> all = new TreeMap<>(stored);
        all.putAll(onTrial);
        all.values().removeIf(values -> values.getValuesCount() == 0);
        Map<String, Secret> secrets = new HashMap<>();
        for (PluginValues values : all.values()) {
            for (String value : values.getValuesMap().values()) {
                secretOfValue.apply(value).ifPresent(secret -> secrets.put(value, secret));
            }
        }
        configuration.apply(List.copyOf(all.values()), secrets);
    }
}
