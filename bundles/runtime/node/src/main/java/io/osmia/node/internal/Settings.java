package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.ADVERTISE_RAFT_API;
import static io.osmia.settings.node.NodeSetting.ADVERTISE_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.HOSTNAME;
import static io.osmia.settings.node.NodeSetting.JOIN_ADDR;
import static io.osmia.settings.node.NodeSetting.JOIN_TOKEN;
import static io.osmia.settings.node.NodeSetting.LISTEN_RAFT_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_SSH;
import static io.osmia.settings.node.NodeSetting.SSH_AUTHORIZED_KEYS;
import static io.osmia.settings.node.NodeSetting.STATE_DIR;
import static io.osmia.settings.node.NodeSetting.UNLOCK_KEY;
import io.osmia.raft.StateException;
import io.osmia.settings.node.NodeSetting;
import io.osmia.settings.node.NodeSettings;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.text.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of this node: from command-line flags, which the launcher passes as framework properties; else from the
 * files {@code conf/io.osmia.node.cfg}; else defaults.
 */
@Component(service = {NodeSettings.class, Settings.class})
public final class Settings implements NodeSettings {

    /** PID of the node's settings, in the file {@code conf/io.osmia.node.cfg}. */
    static final String PID = "io.osmia.node";

    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");

    /** Only some starts need these, so an outdated value in a file must not stop the others. */
    private static final Set<NodeSetting> CHECKED_WHEN_USED =
            Set.of(ADVERTISE_REMOTE_API, ADVERTISE_RAFT_API, JOIN_ADDR, JOIN_TOKEN, UNLOCK_KEY);

    private static final Logger LOG = LoggerFactory.getLogger(Settings.class);

    private final Map<NodeSetting, String> flags = new EnumMap<>(NodeSetting.class);
    private final ConfFiles conf;
    /** The folder of the distribution, that of {@code OSMIA_CONF_DIR} if it is set, and the one in the state directory. */
    private final Path[] confFolders;
    private final @Nullable StateException fault;

    @Activate
    public Settings(BundleContext context) {
        for (NodeSetting setting : NodeSetting.values()) {
            Optional.ofNullable(context.getProperty(setting.property())).ifPresent(value -> flags.put(setting, value));
        }
        // Installed bundles count before they start, so the order of a start and bundles on demand make no difference.
        List<String> installed = Stream.of(context.getBundles()).map(Bundle::getSymbolicName).toList();
        flags.put(NodeSetting.WITHOUT, OptionalBundle.list(bundle -> !installed.contains(bundle.symbolicName())));
        @Nullable String state = flags.get(STATE_DIR);
        @Nullable String home = context.getProperty("osmia.home");
        if (state == null || home == null) {
            throw new IllegalStateException("framework properties osmia.state.dir and osmia.home must be set");
        }
        this.confFolders = Stream
                .of(Path.of(home, "conf").toString(), System.getenv().getOrDefault("OSMIA_CONF_DIR", ""),
                        Path.of(state, "conf").toString())
                .filter(folder -> !folder.isEmpty()).map(Path::of).toArray(Path[]::new);
        ConfFiles read = ConfFiles.NONE;
        @Nullable StateException problem = null;
        try {
            read = readConf();
        } catch (StateException e) {
            problem = e;
        }
        this.conf = read;
        this.fault = problem;
    }

    /**
     * Validates the settings. Call it once, before anything uses them, where the node can still be ended.
     *
     * @throws StateException when a value is invalid
     */
    void requireSound() {
        if (fault != null) {
            throw fault;
        }
        conf.values().getOrDefault(PID, ConfFiles.keys()).values().forEach(Settings::warnOfDoubts);
        Stream.of(NodeSetting.values()).filter(setting -> !CHECKED_WHEN_USED.contains(setting))
                .forEach(this::requireValid);
        listenRaftApi();
        if (!get(LISTEN_SSH).isEmpty() && !Files.isReadable(path(SSH_AUTHORIZED_KEYS))) {
            throw new StateException(
                    SSH_AUTHORIZED_KEYS.flag(), "is a file that can be read, not '" + path(SSH_AUTHORIZED_KEYS) + "'");
        }
    }

    /** Unknown settings only cause a warning: earlier releases ignored them, and the node must still start. */
    private static void warnOfDoubts(Setting line) {
        List<NodeSetting> known = Stream.of(NodeSetting.values()).filter(NodeSetting::isInFile).toList();
        Optional<NodeSetting> setting = known.stream().filter(one -> one.key().equalsIgnoreCase(line.key())).findAny();
        if (setting.isEmpty()) {
            LOG.warn("settings: {}: there is no setting '{}' (line {}), but {}", line.file(), line.key(),
                    line.line(),
                    known.stream().map(NodeSetting::key).sorted().toList());
        } else if (setting.get().syntax().isFreeText() && !SettingText.word(line.text()).equals(line.text())) {
            LOG.warn("settings: {}", line.doubt());
        }
    }

    /** The error names the flag, or the file and line, that the value comes from. */
    private void requireValid(NodeSetting setting) {
        Optional<String> invalid =
                Optional.ofNullable(given(setting)).flatMap(value -> setting.syntax().fault("", value));
        invalid.or(() -> missingBundle(setting)).ifPresent(rule -> {
            throw conf.setting(PID, setting.key()).filter(_ -> !flags.containsKey(setting))
                    .map(line -> new StateException(line.file(), setting.key() + rule + " (line " + line.line() + ")"))
                    .orElseGet(() -> new StateException(setting.flag().isEmpty() ? setting.key() : setting.flag(),
                            rule.strip()));
        });
    }

    @Override
    public @Nullable String given(NodeSetting setting) {
        String flag = flags.get(setting);
        if (flag == null && (!setting.isInFile() || conf.setting(PID, setting.key()).isEmpty())) {
            return null;
        }
        String text = flag != null ? flag : conf.value(PID, setting.key(), "");
        String value = flag != null || setting.syntax().isFreeText() ? text : SettingText.word(text);
        // An empty address is an error, because its default would open the port to all networks.
        if (value.isEmpty() && setting != LISTEN_REMOTE_API) {
            return null;
        }
        return setting.takesArgument() ? value : SettingText.bool(value).map(String::valueOf).orElse(value);
    }

    @Override
    public String hostname() {
        return get(HOSTNAME).isEmpty() ? machineName() : get(HOSTNAME);
    }

    /** Address on which raft listens, host:port; by default the port after that of the remote API. */
    String listenRaftApi() {
        String address = get(LISTEN_RAFT_API);
        return address.isEmpty() ? next(HostPort.parse(get(LISTEN_REMOTE_API))).toString() : address;
    }

    /**
     * The same address with the next port; port 0 (any free port) stays 0.
     *
     * @throws StateException when there is no next port
     */
    private static HostPort next(HostPort address) {
        if (address.port() == HostPort.GREATEST_PORT) {
            throw new StateException(
                    LISTEN_RAFT_API.flag(), "is needed: there is no port after that of " + address + " for raft");
        }
        return address.port() == 0 ? address : address.withPort(address.port() + 1);
    }

    /** The files as read at the start. */
    ConfFiles conf() {
        return conf;
    }

    /**
     * Reads the files again.
     *
     * @throws StateException when one cannot be read or parsed
     */
    ConfFiles readConf() {
        return ConfFiles.read(confFolders);
    }

    ConfStamp confStamp() {
        return ConfStamp.of(confFolders);
    }

    /**
     * The name that the command {@code hostname} prints. Java would also look up its address, which takes seconds when
     * no name server answers.
     */
    private static String machineName() {
        try {
            String name = Files.readString(KERNEL_NAME).strip();
            return name.isEmpty() ? "localhost" : name;
        } catch (IOException e) {
            return "localhost";
        }
    }
}
