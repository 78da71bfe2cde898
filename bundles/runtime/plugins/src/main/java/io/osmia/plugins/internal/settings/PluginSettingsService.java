package io.osmia.plugins.internal.settings;

import static io.osmia.roles.PluginConfiguration.SECRET;
import static io.osmia.store.RecordKind.PLUGIN_SETTINGS;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.model.PluginImpacts;
import io.osmia.plugins.internal.PluginWatch;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.PluginConfiguration;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.osmia.ChangePluginSettingsRequest;
import io.osmia.wire.osmia.ChangePluginSettingsResponse;
import io.osmia.wire.osmia.ListPluginSettingsRequest;
import io.osmia.wire.osmia.ListPluginSettingsResponse;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.PluginValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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
    private final String leaderId;
    private final RemoteSettings others;
    /** By plugin: its changes take turns. */
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    @Activate
    public PluginSettingsService(@Reference Leadership leadership, @Reference Store store,
            @Reference PluginWatch plugins,
            @Reference PluginConfiguration configuration, @Reference StoredSettings stored,
            @Reference ManagerRole role, @Reference RemoteSettings others) {
        this.leadership = leadership;
        this.store = store;
        this.plugins = plugins;
        this.configuration = configuration;
        this.stored = stored;
        this.leaderId = role.nodeId();
        this.others = others;
    }

    @Override
    public void listPluginSettings(ListPluginSettingsRequest request,
            StreamObserver<ListPluginSettingsResponse> answer) {
        Unary.answer(answer,
                ListPluginSettingsResponse.newBuilder().addAllSettings(settings(request.getName(), request.getNodeId())
                        .values().stream().map(PluginSettingsService::shown).toList()).build());
    }

    private static PluginSetting shown(PluginSetting setting) {
        if (setting.getSource().equals(PluginConfiguration.CLUSTER) && !setting.getValue().isEmpty()) {
            return setting.toBuilder().setEffectiveValue(setting.getValue()).build(); // it has the name of a secret, and not its id
        }
        return Caller.isViewer() && setting.getSource().startsWith(PluginConfiguration.FILE)
                ? setting.toBuilder().setEffectiveValue(PluginConfiguration.HIDDEN).build()
                : setting;
    }

    /** The declared settings by key, and the stored values, which outlast the plugin. */
    private Map<String, PluginSetting> settings(String plugin, String nodeId) {
        plugins.load(jar -> jar.name().equals(plugin));
        Map<String, String> values = PLUGIN_SETTINGS.get(store.view(), plugin).getValuesMap();
        Map<String, PluginSetting> settings = new TreeMap<>();
        if (jars(plugin).findAny().isPresent()) {
            List<PluginSetting> declared =
                    nodeId.isEmpty() ? configuration.declared(plugin) : others.effective(nodeId, plugin);
            declared.forEach(setting -> settings.put(setting.getKey(), setting));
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
        Unary.answer(answer,
                set(request, TrialReport.refusingStops(false, !PluginImpacts.switchesOff(request.getValuesMap()))));
    }

    @Override
    public void changePluginSettings(ChangePluginSettingsRequest request,
            StreamObserver<ChangePluginSettingsResponse> answer) {
        TrialReport report = TrialReport.refusingStops(request.getDryRun(),
                !request.getForce() && !PluginImpacts.switchesOff(request.getValuesMap()));
        PluginValues all =
                set(PluginValues.newBuilder().setName(request.getName()).putAllValues(request.getValuesMap()).build(),
                        report);
        Unary.answer(answer,
                ChangePluginSettingsResponse.newBuilder().setSettings(all).addAllImpacts(report.impacts()).build());
    }

    private PluginValues set(PluginValues request, TrialReport report) {
        String plugin = request.getName();
        Map<String, PluginSetting> known = settings(plugin, "");
        request.getValuesMap().forEach((key, value) -> objection(plugin, key, value, known).ifPresent(why -> {
            throw Status.INVALID_ARGUMENT.withDescription("setting " + key + " of plugin " + plugin + " " + why)
                    .asRuntimeException();
        }));
        synchronized (locks.computeIfAbsent(plugin, _ -> new Object())) {
            return change(request, report);
        }
    }

    private PluginValues change(PluginValues request, TrialReport report) {
        String plugin = request.getName();
        stored.apply();
        PluginValues former = PLUGIN_SETTINGS.get(store.view(), plugin).toBuilder().setName(plugin).build();
        PluginValues next = merge(former, request);
        new SettingsRollout(this::refusal, former, next, report).run(
                SettingsRollout.nodes(store.view().find(Table.NODES, By.ALL), leaderId, isExecutor(plugin)),
                () -> store.update(leadership.term(), tx -> put(tx, next)));
        stored.apply();
        return next;
    }

    /** The leader needs no connection to itself, so at least one node tries each change. */
    private Optional<String> refusal(String nodeId, PluginValues values, TrialReport trial) {
        return nodeId.equals(leaderId) ? plugins.trials().trial(values, trial).join()
                : others.refusal(nodeId, values, trial);
    }

    private boolean isExecutor(String plugin) {
        return jars(plugin).anyMatch(jar -> jar.kinds().contains(PluginKind.EXECUTOR));
    }

    private Optional<String> objection(String plugin, String key, String value, Map<String, PluginSetting> known) {
        PluginSetting setting = known.get(key);
        if (setting == null || (setting.getType().isEmpty() && !value.isEmpty())) {
            return Optional.of("does not exist; 'osmia plugin settings " + plugin + "' lists them");
        }
        if (value.length() > LONGEST_VALUE) {
            return Optional.of("is longer than " + LONGEST_VALUE + " characters");
        }
        if (value.startsWith(SECRET) && isExecutor(plugin)) {
            return Optional.of("cannot name a secret: executors run on workers, and only managers get the data");
        }
        if (value.startsWith(SECRET) && StoredSettings.secret(store.view(), value).isEmpty()) {
            return Optional
                    .of("names a secret that does not exist, or has a driver; create one with 'osmia secret create'");
        }
        return value.isEmpty() ? Optional.empty() : configuration.objection(plugin, key, value);
    }

    private static PluginValues merge(PluginValues former, PluginValues change) {
        Map<String, String> values = new TreeMap<>(former.getValuesMap());
        values.putAll(change.getValuesMap());
        values.values().removeIf(String::isEmpty);
        return PluginValues.newBuilder().setName(change.getName()).putAllValues(values).build();
    }

    private static PluginValues put(Tx tx, PluginValues all) {
        if (all.getValuesCount() == 0) {
            PLUGIN_SETTINGS.remove(tx, all.getName());
        } else {
            PLUGIN_SETTINGS.put(tx, all.getName(), all);
        }
        return all;
    }
}
