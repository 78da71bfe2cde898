package io.osmia.client.connect;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.osmia.client.connect.NotReachableException.Reason;
import io.osmia.transport.OptionalAlpn;
import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Opens channels over a unix socket. The socket's file permissions control access, so TLS verifies no certificate (rule 10.1.2).
 * Plaintext is tried first; a SwarmKit node then closes the connection before any call is sent, and TLS is tried.
 */
final class SocketConnector {

    /** Tolerance for comparing a file's time with the start time of a process. */
    private static final Duration ROUNDED = Duration.ofSeconds(1);

    private final Dialer dialer;

    SocketConnector(Dialer dialer) {
        this.dialer = dialer;
    }

    Channel connect(ManagerAddress.Socket place) {
        Path socket = place.path();
        check(socket);
        Optional<ManagedChannel> plain =
                place.tls() ? Optional.empty() : dialer.dial(channel(socket).usePlaintext());
        if (plain.isPresent()) {
            return plain.get();
        }
        return dialer.dial(channel(socket).sslContext(anyPeer()))
                .orElseThrow(() -> unreachable(socket, "nothing answers"));
    }

    private static void check(Path socket) {
        if (UnixSockets.isTooLong(socket)) {
            throw new NotReachableException(Reason.UNUSABLE_SOCKET,
                    "socket path " + socket + " has " + UnixSockets.length(socket)
                            + " bytes, the limit for a unix socket is " + UnixSockets.LONGEST_PATH
                            + "; use a shorter path");
        }
        if (Files.exists(socket) ? !Files.isWritable(socket) : !mayLookInto(socket.getParent())) {
            throw forbidden(socket);
        }
        if (!Files.exists(socket) && isRunning(socket.resolveSibling("node.lock"))) {
            throw new NotReachableException("the node of " + socket + " runs without this socket: " + (isWorker(socket)
                    ? "it is a worker, which has no control socket; run the command on a manager"
                    : "it is still starting, try again in a few seconds; if this persists, its log says why"
                            + (LocalSockets.hasUnit() ? " ('journalctl -u osmia')" : "")));
        }
        if (!Files.exists(socket)) {
            throw unreachable(socket, "no such socket; workers have no control socket");
        }
    }

    /** Whether the certificate in the socket's state directory is a worker's; false if there is no certificate yet. */
    private static boolean isWorker(Path socket) {
        try (InputStream in = Files.newInputStream(socket.resolveSibling("certificates/swarm-node.crt"))) {
            X509Certificate own = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return own.getSubjectX500Principal().getName().contains("OU=swarm-worker");
        } catch (IOException | CertificateException e) {
            return false;
        }
    }

    /**
     * Whether the node that wrote the lock file still runs. A process that started after the file was written has only reused the
     * id.
     *
     * @param lock its first line has the node's process id
     */
    private static boolean isRunning(Path lock) {
        try (Stream<String> lines = Files.lines(lock)) {
            Instant written = Files.getLastModifiedTime(lock).toInstant().plus(ROUNDED);
            return lines.findFirst()
                    .map(Long::valueOf)
                    .flatMap(ProcessHandle::of)
                    .flatMap(process -> process.info().startInstant())
                    .filter(written::isAfter)
                    .isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /** Whether this user may enter the folder, or its nearest visible ancestor. */
    private static boolean mayLookInto(@Nullable Path folder) {
        Path seen = folder;
        while (seen != null && !Files.exists(seen)) {
            seen = seen.getParent();
        }
        return seen == null || Files.isExecutable(seen);
    }

    private static NotReachableException unreachable(Path socket, String why) {
        return new NotReachableException(Reason.NO_NODE, "no node at " + socket + " (" + why + "); is one running?");
    }

    private static NotReachableException forbidden(Path socket) {
        return new NotReachableException(Reason.UNUSABLE_SOCKET, "no access to the node at " + socket
                + " (permission denied); become the user that runs it, or name another socket");
    }

    private static NettyChannelBuilder channel(Path socket) {
        return SocketResolver.channel(socket)
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                // gRPC sets this option, which unix sockets lack; netty would warn at each connection.
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .overrideAuthority("localhost");
    }

    private static SslContext anyPeer() {
        try {
            return OptionalAlpn.of(GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null)
                    .build());
        } catch (SSLException e) {
            throw new IllegalStateException("this Java cannot speak TLS", e);
        }
    }
}
