package io.osmia.node.internal;

import io.osmia.os.DurableFiles;
import io.osmia.roles.PluginConfiguration;
import io.osmia.wire.osmia.PluginRules;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.ConfigurationPlugin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's settings of plugins on this node. A file keeps them, so that plugins start with them before the node has a
 * connection. Config Admin writes to disk too, so it gets only the id of a secret, which becomes the data on delivery.
 */
@Component(service = {PluginConfiguration.class, ConfigurationPlugin.class,
    ConfigurationListener.class}, immediate = true)
public final class ClusterSettings implements PluginConfiguration, ConfigurationPlugin, ConfigurationListener {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterSettings.class);
    private static final String MARKER = "io.osmia.node.delivered";

    private final ConfigurationFeed feed;
    private final ConfigurationAdmin admin;
    private final Path file;
    private final Semaphore delivered = new Semaphore(0);
    private volatile List<PluginValues> settings = List.of();
    private volatile Map<String, Secret> secrets = Map.of();

    @Activate
    public ClusterSettings(@Reference ConfigurationFeed feed, @Reference ConfigurationAdmin admin,
            @Reference Settings node) {
        this.feed = feed;
        this.admin = admin;
        this.file = node.stateDir().resolve("plugins/.settings");
        if (Files.exists(file)) {
            try {
                settings = PluginRules.parseFrom(Files.readAllBytes(file)).getSettingsList();
                feed.overlay(texts());
            } catch (IOException e) {
                LOG.warn("settings: cannot read {}; plugins get their settings from the leader: {}", file,
                        e.toString());
            }
        }
    }

    @Override
    public List<PluginSetting> declared(String plugin) {
        return feed.effective(plugin);
    }

    @Override
    public Optional<String> objection(String plugin, String key, String value) {
        return feed.declaredBy(plugin).stream().filter(one -> one.key().equals(key))
                .flatMap(one -> objection(one, value).stream()).findFirst();
    }

    private static Optional<String> objection(DeclaredSetting setting, String value) {
        boolean password = setting.type().equals("Password");
        if (value.startsWith(SECRET)) {
            boolean text =
                    (password || setting.type().equals("String")) && !setting.several() && setting.options().isEmpty();
            return text ? Optional.empty() : Optional.of("is not a free-text setting, so it cannot name a secret");
        }
        if (password) {
            return Optional.of("is a password, and viewers read settings; create a secret, and give secret:NAME");
        }
        try {
            setting.value(value);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage() + ", not '" + value + "'");
        }
    }

    @Override
    public boolean isSet(String plugin) {
        return settings.stream().anyMatch(one -> one.getName().equals(plugin));
    }

    @Override
    public synchronized void apply(List<PluginValues> next, Map<String, Secret> nextSecrets) {
        if (next.equals(settings) && nextSecrets.equals(secrets)) {
            return;
        }
        settings = next;
        secrets = nextSecrets;
        try {
            feed.overlay(texts());
            awaitDelivery();
            DurableFiles.write(file, PluginRules.newBuilder().addAllSettings(next).build().toByteArray());
        } catch (IOException e) {
            LOG.error("settings: the cluster's settings of plugins cannot be stored on this node: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The values by plugin and key. */
    private Map<String, Map<String, String>> texts() {
        Map<String, Map<String, String>> all = new HashMap<>();
        for (PluginValues plugin : settings) {
            Map<String, String> texts = new HashMap<>(plugin.getValuesMap());
            texts.replaceAll((key, text) -> !text.startsWith(SECRET) ? text
                    : Optional.ofNullable(secrets.get(text)).map(secret -> SECRET + secret.getId()).orElse(""));
            all.put(plugin.getName(), texts);
        }
        return all;
    }

    @Override
    public void modifyConfiguration(@Nullable ServiceReference<?> receiver, Dictionary<String, Object> properties) {
        for (Secret secret : secrets.values()) {
            for (String key : Collections.list(properties.keys())) {
                if ((SECRET + secret.getId()).equals(properties.get(key))) {
                    properties.put(key, text(secret));
                }
            }
        }
    }

    private static String text(Secret secret) {
        return secret.getSpec().getData().toStringUtf8().replaceAll("^\\uFEFF|\\r?\\n\\z", "");
    }

    @Override
    public String withoutSecrets(String text) {
        // The longest first, since one secret may contain another.
        Map<String, String> names = new TreeMap<>(
                Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        secrets.forEach((name, secret) -> names.put(text(secret).strip(), name));
        names.remove("");
        String shown = text;
        for (Map.Entry<String, String> name : names.entrySet()) {
            shown = shown.replace(name.getKey(), name.getValue());
        }
        return shown;
    }

    /** Config Admin delivers its events in order, so the event for the marker comes after all earlier changes. */
    private void awaitDelivery() throws IOException, InterruptedException {
        delivered.drainPermits();
        admin.getConfiguration(MARKER, "?").update(new Hashtable<>());
        if (!delivered.tryAcquire(10, TimeUnit.SECONDS)) {
            LOG.warn("settings: a plugin has not applied its new settings within 10 s, and may still use the"
                    + " previous ones");
        }
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getPid().equals(MARKER)) {
            delivered.release();
        }
    }
}
