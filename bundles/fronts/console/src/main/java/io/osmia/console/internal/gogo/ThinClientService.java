package io.osmia.console.internal.gogo;

import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.osmia.roles.ThinClients;
import io.osmia.settings.node.NodeSettings;
import io.osmia.shell.EmbeddedShell;
import io.osmia.shell.Shell;
import io.osmia.transport.Endpoints;
import io.osmia.wire.ClientRole;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Gives the commands of thin clients the rights of the control socket. */
@Component(service = ThinClients.class)
public final class ThinClientService implements ThinClients {

    private final Endpoints endpoints;
    private final Path socket;

    @Activate
    public ThinClientService(@Reference NodeSettings settings, @Reference Endpoints endpoints) {
        this.endpoints = endpoints;
        this.socket = settings.path(LISTEN_CONTROL_API).toAbsolutePath();
    }

    @Override
    public int run(ClientRole role, Channel manager, InputStream in, OutputStream out, OutputStream err,
            String... words) {
        return new EmbeddedShell(role, manager, socket, refused -> {}).run(in, out, err, words);
    }

    @Override
    public void serve(SocketChannel connection) throws IOException {
        ManagedChannel manager = endpoints.openHere();
        try {
            Shell.serveThinClient(connection, manager, socket);
        } finally {
            manager.shutdownNow();
        }
    }
}
