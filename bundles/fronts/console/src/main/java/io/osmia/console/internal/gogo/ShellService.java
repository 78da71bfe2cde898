package io.osmia.console.internal.gogo;

import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.PluginConfiguration;
import io.osmia.settings.node.NodeSettings;
import io.osmia.shell.EmbeddedShell;
import io.osmia.transport.Endpoints;
import io.osmia.wire.osmia.ShellInput;
import io.osmia.wire.osmia.ShellOutput;
import io.osmia.wire.osmia.ShellsGrpc;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.Function;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * Implements {@code osmia.v1.Shells}, and registers the commands of the command line as Gogo commands. The node offers the gRPC
 * service itself and starts this bundle at the first call.
 *
 * <p>Gogo's runtime requires a bundle with the capability {@code shell.implementation}.
 */
@Capability(namespace = "org.apache.felix.gogo", name = "shell.implementation", version = "1.0.0", effective = "active")
@Component(service = {ShellsGrpc.AsyncService.class, ShellService.class}, immediate = true)
public final class ShellService implements ShellsGrpc.AsyncService {

    private final Consoles consoles;
    private final List<ServiceRegistration<?>> registered = new ArrayList<>();

    @Activate
    public ShellService(BundleContext bundles, @Reference NodeSettings settings, @Reference Endpoints endpoints,
            @Reference PluginConfiguration configuration, @Reference ServiceComponentRuntime components) {
        GogoCommands commands = new RegisteredCommands(bundles, configuration, new FrameworkNames(bundles, components));
        this.consoles = new Consoles(commands, settings.path(LISTEN_CONTROL_API), endpoints::openAs,
                endpoints.audit(), settings.hostname(), new Histories(settings.stateDir().resolve("shell")),
                settings.stateDir().resolve("conf"));
        // Every role may type the first word; the shell checks the role of the whole command.
        EmbeddedShell.commands().forEach((name, available) -> register(bundles, name, available ? "viewer" : ""));

        registerForOperators(bundles, BundleCommands.SCOPE, BundleCommands.NAMES,
                new BundleCommands(bundles, configuration));
        registerForOperators(bundles, DiagnosisCommands.SCOPE, DiagnosisCommands.NAMES,
                new DiagnosisCommands(Path.of(String.valueOf(bundles.getProperty("osmia.home"))), settings.stateDir()));
    }

    private void registerForOperators(BundleContext bundles, String scope, List<String> names, Object methods) {
        Dictionary<String, Object> properties = new Hashtable<>();
        properties.put(CommandProcessor.COMMAND_SCOPE, scope);
        properties.put(CommandProcessor.COMMAND_FUNCTION, names.toArray(String[]::new));
        properties.put(RegisteredCommands.ROLE, "operator");
        registered.add(bundles.registerService(Object.class, methods, properties));
    }

    private void register(BundleContext bundles, String name, String role) {
        Dictionary<String, Object> properties = new Hashtable<>();
        properties.put(CommandProcessor.COMMAND_SCOPE, RegisteredCommands.SCOPE);
        properties.put(CommandProcessor.COMMAND_FUNCTION, name);
        if (!role.isEmpty()) {
            properties.put(RegisteredCommands.ROLE, role);
        }
        registered.add(bundles.registerService(Function.class, new OsmiaCommand(name), properties));
    }

    public Consoles consoles() {
        return consoles;
    }

    @Override
    public StreamObserver<ShellInput> open(StreamObserver<ShellOutput> response) {
        return new ShellCall(consoles, (ServerCallStreamObserver<ShellOutput>) response);
    }

    @Deactivate
    void end() {
        registered.forEach(ServiceRegistration::unregister);
    }
}
