package io.osmia.secrets.internal;

import com.google.gson.JsonObject;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.api.secrets.SecretRequest;
import io.osmia.secrets.DriverException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Fetches secrets from Docker's plugins. Plugins may be installed and removed at any time, so each call looks its
 * plugin up, and takes at most twice the plugin's timeout.
 */
@Component(service = SecretProvider.class, configurationPid = "io.osmia.drivers")
@Designate(ocd = PluginSecrets.Config.class)
public final class PluginSecrets implements SecretProvider {

    static final String NAME = "docker";

    /** Size limit of a value in bytes, the same as for a secret from a client (rule 1.7.1). */
    private static final int LIMIT = 512_000;

    /** Docker's name for the capability of providing secrets. */
    private static final String CAPABILITY = "secretprovider";

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Settings, file {@code conf/io.osmia.drivers.cfg}. */
    @ObjectClassDefinition(name = "Drivers", description = "Plugins that provide secrets")
    @interface Config {
        @AttributeDefinition(description = "Folders with the sockets and spec files of plugins, with a colon between them")
        String folders() default "/run/docker/plugins:/etc/docker/plugins:/usr/lib/docker/plugins";

        @AttributeDefinition(description = "Socket of the Docker Engine that has the plugins of 'docker plugin install'")
        String engine() default "/var/run/docker.sock";
    }

    private final PluginFolders folders;
    private final ManagedPlugins managed;
    private final Duration patience;

    @Activate
    public PluginSecrets(Config config) {
        this(Stream.of(config.folders().split(":", -1)).filter(folder -> !folder.isBlank()).map(Path::of).toList(),
                Path.of(config.engine()), PATIENCE);
    }

    /**
     * @param folders where plugins are looked for, in this order
     * @param engine socket of the Docker Engine
     * @param patience how long a plugin has for an answer
     */
    PluginSecrets(List<Path> folders, Path engine, Duration patience) {
        this.folders = new PluginFolders(folders);
        this.managed = new ManagedPlugins(engine, folders, patience);
        this.patience = patience;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean perTask() {
        return true;
    }

    @Override
    public Optional<String> refusal(SecretRequest request) {
        if (!request.options().isEmpty()) {
            return Optional.of("the plugins of Docker take labels instead of options");
        }
        try {
            // For a task, get follows and looks the plugin up.
            if (request.task().isEmpty()) {
                plugin(request.driver());
            }
            return Optional.empty();
        } catch (DriverException e) {
            return Optional.of(e.getMessage());
        }
    }

    private Plugin plugin(String driver) throws DriverException {
        Optional<Path> socket = folders.socket(driver);
        if (socket.isEmpty()) {
            // The engine knows the capabilities of a managed plugin, which need not answer Plugin.Activate.
            return new Plugin(
                    driver,
                    managed.socket(driver, CAPABILITY)
                            .orElseThrow(() -> new DriverException("plugin \"" + driver + "\" not found")),
                    patience);
        }
        Plugin plugin = new Plugin(driver, socket.get(), patience);
        if (!plugin.implementations().contains(CAPABILITY)) {
            throw new DriverException("plugin " + driver + " does not provide secrets");
        }
        return plugin;
    }

    @Override
    public SecretAnswer get(SecretRequest request) {
        try {
            return get(plugin(request.driver()), request);
        } catch (DriverException e) {
            return SecretAnswer.unavailable(e.getMessage());
        }
    }

    private static SecretAnswer get(Plugin plugin, SecretRequest request) throws DriverException {
        JsonObject answer =
                plugin.call("SecretProvider.GetSecret", PluginRequest.of(request, request.task().orElseThrow()));
        try {
            String value = answer.has("Value") ? answer.get("Value").getAsString() : "";
            boolean reusable = !answer.has("DoNotReuse") || !answer.get("DoNotReuse").getAsBoolean();
            byte[] data = Base64.getDecoder().decode(value);
            if (data.length == 0 || data.length >= LIMIT) {
                throw new DriverException(
                        "plugin " + plugin.name() + " gives " + data.length + " bytes instead of 1 to " + (LIMIT - 1));
            }
            return reusable ? SecretAnswer.of(data).reusable() : SecretAnswer.of(data);
        } catch (IllegalArgumentException | IllegalStateException | UnsupportedOperationException malformed) {
            // The exception may quote the value.
            throw new DriverException("plugin " + plugin.name() + " sent a response that is not a secret");
        }
    }
}
