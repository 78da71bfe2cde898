package io.osmia.docker.api.ports;

import io.grpc.Channel;
import io.osmia.http.DockerFront;
import io.osmia.http.HttpFront;
import io.osmia.http.server.Exchange;
import io.osmia.http.server.HttpListener;
import io.osmia.http.server.SocketHandler;
import io.osmia.roles.ApiUser;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.Endpoints;
import io.osmia.transport.SocketFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code docker.sock} in the state directory, on managers and workers. Whoever can open it acts as this manager, as
 * on the control socket. The node runs without it if it cannot be bound.
 */
@Component(service = {}, immediate = true)
public final class LocalDockerSocket implements SocketHandler {

    private static final Logger LOG = LoggerFactory.getLogger(LocalDockerSocket.class);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Endpoints endpoints;

    private final HttpFront front;
    private final Path path;
    private @Nullable HttpListener listener;

    @Activate
    public LocalDockerSocket(BundleContext bundle, @Reference NodeSettings settings) {
        front = new DockerFront(bundle);
        path = settings.stateDir().toAbsolutePath().resolve("docker.sock");
    }

    @Activate
    void start() {
        try {
            listener = HttpListener.start(SocketFile.bind(path, "rw-------"), null, this);
        } catch (IOException e) {
            LOG.warn("the node runs without the Docker socket {}: {}", path, e.getMessage());
        }
    }

    @Override
    public void handle(Exchange exchange) throws IOException, InterruptedException {
        front.handle(exchange);
    }

    @Override
    public Optional<Channel> openApi(Peer peer) {
        return Optional.ofNullable(endpoints)
                .map(manager -> manager.openAs(new ApiUser.Administrator("", "docker", "")));
    }

    @Deactivate
    void stop() throws IOException {
        if (listener != null) {
            listener.close();
            Files.deleteIfExists(path);
        }
    }
}
