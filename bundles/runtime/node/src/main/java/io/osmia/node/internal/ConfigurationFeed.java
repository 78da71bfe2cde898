package io.osmia.node.internal;

import io.osmia.pluginhost.PluginServices;
import io.osmia.raft.StateException;
import io.osmia.roles.PluginConfiguration;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.node.NodeSetting;
import io.osmia.wire.osmia.PluginSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.util.tracker.BundleTracker;
import org.osgi.util.tracker.BundleTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the configuration files to Config Admin; command-line flags and {@link ClusterSettings} take precedence. This happens at the start, when a
 * bundle that declares settings is installed, and when a file changes. Unchanged settings are not passed again, so
 * components are not restarted without need.
 */
@Component(immediate = true, service = ConfigurationFeed.class)
public final class ConfigurationFeed
        implements BundleTrackerCustomizer<Map<String, SortedMap<String, DeclaredSetting>>> {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationFeed.class);

    /**
     * Interval between checks for changed files. A file is read only when it did not change between two checks, because
     * it may still be being written.
     */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** After so many checks without a new declaration, all plugins are assumed to have declared their settings. */
    private static final int SETTLED = 10;

    /** Any bundle gets a configuration whose location begins with '?'. The rest tells ours from those of a host such as Karaf. */
    private static final String LOCATION = "?osmia";

    /** Command-line flags that set options of a plugin. */
    private static final Map<NodeSetting, String[]> FLAGS =
            Map.of(NodeSetting.ALLOW_HOST_PROCESSES, new String[] {"io.osmia.executor.process", "enabled"});

    /** These components report an invalid setting as a problem, so one of their own must not turn them off. */
    private static final Set<String> REPORTERS = Set.of("io.osmia.problems", "io.osmia.space");

    private final ConfigurationAdmin admin;
    private final Defects defects = new Defects();
    private final Settings settings;
    private final BundleTracker<Map<String, SortedMap<String, DeclaredSetting>>> bundles;
    private final Ticker watch;

    // only for the ticker's thread
    private ConfStamp taken;
    private ConfStamp before;
    // the following are guarded by this
    private final SortedMap<String, SortedMap<String, DeclaredSetting>> known = new TreeMap<>();
    private SortedMap<String, SortedMap<String, Setting>> values = new TreeMap<>();
    private ConfFiles conf;
    private int quiet;

    /** The PIDs of each plugin's components. */
    private final Map<String, Set<String>> pidsOfPlugins = new HashMap<>();

    /** By plugin, the present keys of settings by their former ones. */
    private final Map<String, Map<String, String>> renamed = new HashMap<>();

    /** The cluster's values by plugin and key. */
    private Map<String, Map<String, String>> ofCluster = Map.of();

    @Activate
    public ConfigurationFeed(
            BundleContext context, @Reference ConfigurationAdmin admin, @Reference Settings settings)
            throws IOException {
        this.admin = admin;
        this.settings = settings;
        this.conf = settings.conf();
        this.bundles = new BundleTracker<>(
                context, Bundle.INSTALLED | Bundle.RESOLVED | Bundle.STARTING | Bundle.ACTIVE, this);
        // First collects the declarations of the installed bundles.
        bundles.open();
        taken = settings.confStamp();
        before = taken;
        take(settings.conf(), false);
        this.watch = new Ticker("settings", LOOK, this::checkFiles);
    }

    @Deactivate
    void close() {
        watch.close();
        bundles.close();
        defects.clear();
    }

    @Override
    public Map<String, SortedMap<String, DeclaredSetting>> addingBundle(Bundle bundle, @Nullable BundleEvent event) {
        try {
            Map<String, SortedMap<String, DeclaredSetting>> described = SettingTypes.of(bundle);
            if (!described.isEmpty()) {
                learn(PluginServices.pluginName(bundle), described, RenamedSettings.of(bundle));
            }
            return described;
        } catch (IOException e) {
            LOG.warn("settings: bundle {} has an invalid declaration of its settings: {}", bundle.getSymbolicName(),
                    e.toString());
            return Map.of();
        }
    }

    @Override
    public void modifiedBundle(
            Bundle bundle, @Nullable BundleEvent event, Map<String, SortedMap<String, DeclaredSetting>> described) {
        // A bundle's declarations do not change without a new installation.
    }

    @Override
    public void removedBundle(
            Bundle bundle, @Nullable BundleEvent event, Map<String, SortedMap<String, DeclaredSetting>> described) {
        // The declarations stay, unless another version does: this one may have been refused, or only tried.
        if (bundle.getState() == Bundle.UNINSTALLED) {
            otherVersions(bundle).forEach(other -> addingBundle(other, null));
        }
    }

    /** The declarations of all components of a plugin. */
    synchronized List<DeclaredSetting> declaredBy(String plugin) {
        return pidsOfPlugins.getOrDefault(plugin, Set.of()).stream().flatMap(pid -> declared(pid).values().stream())
                .toList();
    }

    /** The settings of a plugin, with the values that its components get. */
    synchronized List<PluginSetting> effective(String plugin) {
        List<PluginSetting> all = new ArrayList<>();
        for (String pid : pidsOfPlugins.getOrDefault(plugin, Set.of())) {
            for (DeclaredSetting one : declared(pid).values()) {
                PluginSetting.Builder setting = PluginSetting.newBuilder().setKey(one.key()).setType(one.type())
                        .setDescription(one.description())
                        .setDefaultValue(one.fallback()).setEffectiveValue(one.fallback()).setSource("default");
                Setting written = values.getOrDefault(pid, Collections.emptySortedMap()).get(one.key());
                if (written != null && !SettingText.word(written.text()).isEmpty()) {
                    setting.setSource(written.source()).setEffectiveValue(
                            one.type().equals("Password") ? PluginConfiguration.HIDDEN : written.text());
                }
                all.add(setting.build());
            }
        }
        return all;
    }

    private Map<String, DeclaredSetting> declared(String pid) {
        return known.getOrDefault(pid, Collections.emptySortedMap());
    }

    /** Replaces the cluster's values. Each goes to those components of its plugin that declare the key. */
    synchronized void overlay(Map<String, Map<String, String>> byPlugin) throws IOException {
        ofCluster = byPlugin;
        take(conf, false);
    }

    /** The keys of the cluster's values that a running version of the plugin reads, and this one does not. */
    List<String> ignoredBy(Bundle candidate) {
        Set<String> stored;
        synchronized (this) {
            stored = ofCluster.getOrDefault(PluginServices.pluginName(candidate), Map.of()).keySet();
        }
        List<Bundle> running = otherVersions(candidate);
        return stored.stream().sorted()
                .filter(key -> !reads(candidate, key) && running.stream().anyMatch(former -> reads(former, key)))
                .toList();
    }

    private boolean reads(Bundle bundle, String key) {
        String present = RenamedSettings.of(bundle).getOrDefault(key, key);
        return Objects
                .requireNonNullElse(bundles.getObject(bundle), Map.<String, SortedMap<String, DeclaredSetting>>of())
                .values().stream().anyMatch(declared -> declared.containsKey(present));
    }

    private List<Bundle> otherVersions(Bundle bundle) {
        return bundles.getTracked().keySet().stream()
                .filter(other -> Objects.equals(other.getSymbolicName(), bundle.getSymbolicName())
                        && other.getState() == Bundle.ACTIVE)
                .toList();
    }

    private void addOfCluster(String plugin, Map<String, String> stored) {
        Map<String, String> texts = new HashMap<>(stored);
        renamed.getOrDefault(plugin, Map.of()).forEach(
                (former, present) -> texts.computeIfAbsent(present, _ -> stored.get(former)));
        for (String pid : pidsOfPlugins.getOrDefault(plugin, Set.of())) {
            texts.forEach((key, text) -> {
                if (declared(pid).containsKey(key)) {
                    values.computeIfAbsent(pid, p -> ConfFiles.keys()).put(key,
                            new Setting(Path.of("osmia plugin set " + plugin), 1, key, text,
                                    PluginConfiguration.CLUSTER));
                }
            });
        }
    }

    private synchronized void learn(String plugin, Map<String, SortedMap<String, DeclaredSetting>> described,
            Map<String, String> renamedKeys) throws IOException {
        known.putAll(described);
        renamed.put(plugin, renamedKeys);
        pidsOfPlugins.computeIfAbsent(plugin, name -> new TreeSet<>()).addAll(described.keySet());
        addOfCluster(plugin, ofCluster.getOrDefault(plugin, Map.of()));
        quiet = 0;
        for (String pid : described.keySet()) {
            SortedMap<String, Setting> written = values.get(pid);
            if (written != null) {
                hand(pid, written);
            }
        }
    }

    private void checkFiles() {
        ConfStamp now = settings.confStamp();
        if (now.equals(before) && !now.equals(taken)) {
            taken = now;
            takeAgain();
        }
        before = now;
        tellStrangers();
    }

    private void takeAgain() {
        try {
            take(settings.readConf(), true);
            defects.end("files");
        } catch (StateException | IOException e) {
            defects.begin("files", "its changed settings cannot be read, so the previous ones stay in effect");
            LOG.error("settings: the previous settings stay in effect: {}", e.getMessage());
        }
    }

    /** Warns about files that belong to no component, since a misspelt file name would otherwise go unnoticed. */
    private synchronized void tellStrangers() {
        if (++quiet == SETTLED) {
            values.forEach((pid, written) -> {
                if (!known.containsKey(pid) && !pid.equals(Settings.PID) && !written.isEmpty()) {
                    LOG.warn(
                            "settings: {}: no component of this node declares settings with this name; known names: {}",
                            written.firstEntry().getValue().file(), known.keySet());
                }
            });
        }
    }

    private synchronized void take(ConfFiles files, boolean again) throws IOException {
        SortedMap<String, SortedMap<String, Setting>> former = values;
        values = new TreeMap<>();
        files.values().forEach((pid, keys) -> values.put(pid, new TreeMap<>(keys)));
        FLAGS.forEach((flag, target) -> {
            @Nullable String value = settings.given(flag);
            if (value != null) {
                values.computeIfAbsent(target[0], p -> ConfFiles.keys())
                        .put(target[1], new Setting(settings.stateDir(), 0, target[1], value, "flag " + flag.flag()));
            }
        });
        ofCluster.forEach(this::addOfCluster);
        conf = files;
        quiet = 0;
        forgetOthers(values.keySet());
        for (Map.Entry<String, SortedMap<String, Setting>> each : values.entrySet()) {
            String pid = each.getKey();
            if (!each.getValue().equals(former.get(pid))) {
                hand(pid, each.getValue());
                if (again) {
                    tellChange(pid);
                }
            }
        }
        if (again) {
            former.keySet().stream().filter(pid -> !values.containsKey(pid)).forEach(ConfigurationFeed::tellChange);
        }
    }

    private static void tellChange(String pid) {
        LOG.info("settings: {}.cfg was changed, and takes effect {}", pid,
                pid.equals(Settings.PID) ? "at the next start" : "now");
    }

    /** Called with the lock held. */
    private void hand(String pid, SortedMap<String, Setting> written) throws IOException {
        ComponentConfiguration now = configuration(pid, written);
        now.faults().forEach(fault -> LOG.error("settings: {}", fault));
        boolean valid = now.faults().isEmpty();
        now.hints().forEach(hint -> LOG.warn("settings: {}", hint));
        try {
            admin.getConfiguration(pid, LOCATION).updateIfDifferent(now.properties());
        } catch (IllegalArgumentException e) {
            LOG.error("settings: {}.cfg cannot be applied: {}", pid, e.getMessage());
            valid = false;
        }
        if (valid) {
            defects.end(pid);
        } else {
            defects.begin(pid, pid + " has an invalid setting");
        }
    }

    private ComponentConfiguration configuration(String pid, SortedMap<String, Setting> written) {
        SortedMap<String, DeclaredSetting> described = known.get(pid);
        if (described == null) {
            return ComponentConfiguration.asTheyStand(written);
        }
        return REPORTERS.contains(pid) ? ComponentConfiguration.withDefaults(written, described)
                : ComponentConfiguration.of(written, described);
    }

    /** Config Admin stores configurations permanently, so settings of deleted files have to be removed here. */
    private void forgetOthers(Set<String> pids) throws IOException {
        Configuration @Nullable [] remembered;
        try {
            remembered =
                    admin.listConfigurations("(" + ConfigurationAdmin.SERVICE_BUNDLELOCATION + "=" + LOCATION + ")");
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("the filter is a constant", e);
        }
        if (remembered != null) {
            for (Configuration configuration : remembered) {
                if (!pids.contains(configuration.getPid())) {
                    defects.end(configuration.getPid());
                    configuration.delete();
                }
            }
        }
    }
}
