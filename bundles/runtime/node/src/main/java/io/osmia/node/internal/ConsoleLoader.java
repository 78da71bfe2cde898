package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.LISTEN_SSH;
import static io.osmia.settings.node.OptionalBundle.CONSOLE;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.BuiltInCommands;
import io.osmia.roles.StartFailure;
import io.osmia.roles.ThinClients;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.Endpoints;
import io.osmia.wire.ClientRole;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.ShellInput;
import io.osmia.wire.osmia.ShellOutput;
import io.osmia.wire.osmia.ShellsGrpc;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Function;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Starts the console bundle of a manager on demand: at the first {@code osmia shell} or thin client, or at once if SSH is
 * configured. Until then the framework resolves neither that bundle nor the commands, Gogo, JLine and the SSH server.
 */
@Component(service = {BindableService.class,
    BuiltInCommands.class}, property = "osmia.listener=local", immediate = true)
public final class ConsoleLoader extends ShellsGrpc.ShellsImplBase implements BuiltInCommands {

    private final BundleContext bundles;
    private final NodeSettings settings;

    /** @param endpoints makes the component start on managers only */
    @Activate
    public ConsoleLoader(BundleContext bundles, @Reference NodeSettings settings, @Reference Endpoints endpoints) {
        this.bundles = bundles;
        this.settings = settings;
        if (!settings.get(LISTEN_SSH).isEmpty()) {
            try {
                startConsole(bundles);
            } catch (BundleException e) {
                bundles.registerService(StartFailure.class, () -> "ssh: " + e.getMessage(), null);
            }
        }
    }

    /** The start is transient, so that the next start of the node is without the console again. */
    static void startConsole(BundleContext bundles) throws BundleException {
        Arrays.stream(bundles.getBundles())
                .filter(bundle -> CONSOLE.symbolicName().equals(bundle.getSymbolicName()))
                .findFirst()
                .orElseThrow(() -> new BundleException("the bundle " + CONSOLE + " is not installed"))
                .start(Bundle.START_TRANSIENT);
    }

    @Override
    public StreamObserver<ShellInput> open(StreamObserver<ShellOutput> response) {
        return inConsole(ShellsGrpc.AsyncService.class, console -> console.open(response));
    }

    @Override
    public int run(ClientRole role, Channel manager, InputStream in, OutputStream out, OutputStream err,
            String... words) {
        return inConsole(ThinClients.class, console -> console.run(role, manager, in, out, err, words));
    }

    private <S, R> R inConsole(Class<S> service, Function<S, R> call) {
        if (settings.lacks(CONSOLE)) {
            throw RefusalCode.BUNDLE_MISSING.about(CONSOLE.toString()).on(Status.FAILED_PRECONDITION)
                    .withDescription(CONSOLE.refusal("this command", settings.hostname())).asRuntimeException();
        }
        try {
            startConsole(bundles);
        } catch (BundleException e) {
            throw Status.FAILED_PRECONDITION.withDescription("the shell cannot start: " + e.getMessage())
                    .asRuntimeException();
        }
        ServiceReference<S> reference = bundles.getServiceReference(service);
        S console = reference == null ? null : bundles.getService(reference);
        if (console == null) {
            throw Status.UNAVAILABLE.withDescription("this manager is starting or stopping; try again")
                    .asRuntimeException();
        }
        try {
            return call.apply(console);
        } finally {
            bundles.ungetService(reference);
        }
    }
}
