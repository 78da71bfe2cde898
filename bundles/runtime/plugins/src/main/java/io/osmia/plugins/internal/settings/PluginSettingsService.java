package io.osmia.plugins.internal.settings;

import static io.osmia.roles.PluginConfiguration.SECRET;
import static io.osmia.store.RecordKind.PLUGIN_SETTINGS;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.plugins.internal.PluginWatch;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.Leadership;
import io.osmia.roles.PluginConfiguration;
import io.osmia.store.Store;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.ListPluginSettingsRequest;
import io.osmia.wire.osmia.ListPluginSettingsResponse;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.PluginValues;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.PluginSettings}, on the leader. */
@Component(service = BindableService.class)
public final class PluginSettingsService extends PluginSettingsGrpc.PluginSettingsImplBase {

    private static final int LONGEST_VALUE = 16_384;

    private final Leadership leadership;
    private final Store store;
    private final PluginWatch plugins;
    private final PluginConfiguration configuration;
    private final StoredSettings stored;

    @Activate
    public PluginSettingsService(@Reference Leadership leadership, @Reference Store store,
            @Reference PluginWatch plugins,
            @Reference PluginConfiguration configuration, @Reference StoredSettings stored) {
        this.leadership = leadership;
        this.store = store;
        this.plugins = plugins;
        this.configuration = configuration;
        this.stored = stored;
    }

    @Override
    public void listPluginSettings(ListPluginSettingsRequest request,
            StreamObserver<ListPluginSettingsResponse> answer) {
        answer.onNext(
                ListPluginSettingsResponse.newBuilder().addAllSettings(settings(request.getName()).values()).build());
        answer.onCompleted();
    }

    /** The declared settings by key, and the stored values, which outlast the plugin. */
    private Map<String, PluginSetting> settings(String plugin) {
        plugins.load(jar -> jar.name().equals(plugin));
        Map<String, String> values = PLUGIN_SETTINGS.get(store.view(), plugin).getValuesMap();
        Map<String, PluginSetting> settings = new TreeMap<>();
        if (jars(plugin).findAny().isPresent()) {
            configuration.declared(plugin).forEach(setting -> settings.put(setting.getKey(), setting));
        } else if (values.isEmpty()) {
            throw Status.NOT_FOUND
                    .withDescription("the leader has no plugin " + plugin + "; 'osmia plugin ls' lists them")
                    .asRuntimeException();
        }
        values.forEach((key, value) -> settings.put(key,
                settings.getOrDefault(key, PluginSetting.getDefaultInstance()).toBuilder().setKey(key).setValue(value)
                        .build()));
        return settings;
    }

    private Stream<PluginJar> jars(String plugin) {
        return plugins.active().filter(jar -> jar.name().equals(plugin));
    }

    @Override
    public void setPluginSettings(PluginValues request, StreamObserver<PluginValues> answer) {
        String plugin = request.getName();
        Map<String, PluginSetting> known = settings(plugin);
        request.getValuesMap().forEach((key, value) -> objection(plugin, key, value, known).ifPresent(why -> {
            throw Status.INVALID_ARGUMENT.withDescription("setting " + key + " of plugin " + plugin + " " + why)
                    .asRuntimeException();
        }));
        PluginValues all = store.update(leadership.term(), tx -> merge(tx, request));
        stored.apply();
        answer.onNext(all);
        answer.onCompleted();
    }

    private Optional<String> objection(String plugin, String key, String value, Map<String, PluginSetting> known) {
        PluginSetting setting = known.get(key);
        if (setting == null || (setting.getType().isEmpty() && !value.isEmpty())) {
            return Optional.of("does not exist; 'osmia plugin settings " + plugin + "' lists them");
        }
        if (value.length() > LONGEST_VALUE) {
            return Optional.of("is longer than " + LONGEST_VALUE + " characters");
        }
        if (value.startsWith(SECRET) && jars(plugin).anyMatch(jar -> jar.kinds().contains(PluginKind.EXECUTOR))) {
            return Optional.of("cannot name a secret: executors run on workers, and only managers get the data");
        }
        if (value.startsWith(SECRET) && StoredSettings.secret(store.view(), value).isEmpty()) {
            return Optional.of("names a secret that does not exist, or has a driver; 'osmia secret create' makes one");
        }
        return value.isEmpty() ? Optional.empty() : configuration.objection(plugin, key, value);
    }

    private static PluginValues merge(Tx tx, PluginValues change) {
        Map<String, String> values = new TreeMap<>(PLUGIN_SETTINGS.get(tx, change.getName()).getValuesMap());
        values.putAll(change.getValuesMap());
        values.values().removeIf(String::isEmpty);
        PluginValues all = PluginValues.newBuilder().setName(change.getName()).putAllValues(values).build();
        if (values.isEmpty()) {
            PLUGIN_SETTINGS.remove(tx, change.getName());
        } else {
            PLUGIN_SETTINGS.put(tx, change.getName(), all);
        }
        return all;
    }
}
