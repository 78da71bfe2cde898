package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import io.osmia.roles.ThinClients;
import io.osmia.settings.node.NodeSettings;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Endpoints;
import io.osmia.transport.SocketFile;
import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for thin clients beside the control socket of a manager (rule 10.1.6). A client whose connection is closed runs its
 * command itself, so every limit and failure here only costs it time.
 */
@Component(service = {}, immediate = true)
public final class CommandSocket {

    private static final Logger LOG = LoggerFactory.getLogger(CommandSocket.class);

    /** A command keeps the rows of its table in the manager's heap. These two limit that to about 40 MB. */
    private static final int MOST_OBJECTS = 10_000;
    private final Semaphore commands = new Semaphore(4);

    private final BundleContext bundles;
    private final Store store;
    private final Path path;
    private @Nullable ServerSocketChannel socket;

    /** @param endpoints makes the component start on managers only */
    @Activate
    public CommandSocket(BundleContext bundles, @Reference NodeSettings settings, @Reference Endpoints endpoints,
            @Reference Store store) {
        this.bundles = bundles;
        this.store = store;
        this.path = UnixSockets.forCommands(settings.path(LISTEN_CONTROL_API).toAbsolutePath());
        // Elsewhere, other users could connect between the creation of the socket and the change of its mode.
        if (path.startsWith(settings.stateDir().toAbsolutePath()) && !settings.lacks(OptionalBundle.CONSOLE)) {
            listen();
        }
    }

    private void listen() {
        try {
            ServerSocketChannel bound = SocketFile.bind(path, "rw-------");
            socket = bound;
            Thread.ofVirtual().name("command-socket").start(() -> accept(bound));
        } catch (IOException e) {
            LOG.debug("commands run in their own processes, because {} cannot be bound: {}", path, e.getMessage());
        }
    }

    private void accept(ServerSocketChannel bound) {
        try (bound) {
            while (true) {
                SocketChannel connection = bound.accept();
                Thread.ofVirtual().name("command").start(() -> serve(connection));
            }
        } catch (IOException e) {
            LOG.debug("{} takes no more commands: {}", path, e.toString());
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            if (isSmall(store.view()) && commands.tryAcquire()) {
                try {
                    pass(connection);
                } finally {
                    commands.release();
                }
            }
        } catch (IOException | BundleException e) {
            LOG.debug("a command of a thin client has ended early: {}", e.toString());
        }
    }

    private static boolean isSmall(View view) {
        return view.count(Table.TASKS) + view.count(Table.SERVICES) + view.count(Table.NODES) <= MOST_OBJECTS;
    }

    /** The service is never released, which keeps its component active between commands. */
    private void pass(SocketChannel connection) throws IOException, BundleException {
        ConsoleLoader.startConsole(bundles);
        ServiceReference<ThinClients> reference = bundles.getServiceReference(ThinClients.class);
        if (reference != null && bundles.getService(reference) instanceof ThinClients console) {
            console.serve(connection);
        }
    }

    @Deactivate
    void close() throws IOException {
        if (socket != null) {
            socket.close();
            Files.deleteIfExists(path);
        }
    }
}
