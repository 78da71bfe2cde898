package io.osmia.listener;

import static io.osmia.settings.node.NodeSetting.HOSTNAME;
import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.STATE_DIR;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.osmia.ca.KeyOptions;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.ca.root.RootCa;
import io.osmia.listener.services.Services;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.OptionalAlpn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A manager's listeners on loopback and a real unix socket, and clients of every kind. */
final class ListenerFixture implements AutoCloseable {

    static {
        // As bin/osmia does for a node. The JDK reads it when its TLS is first used.
        System.setProperty("jdk.tls.server.disableExtensions", "server_name");
    }

    static final String NODE = "nodenodenodenodenodenode1";
    static final String CLUSTER = "clusterclusterclustercl01";

    /** The listeners' grace period; longer than any test step that runs while they stop. */
    static final Duration GRACE = Duration.ofSeconds(30);

    final Services services = new Services();

    /** The current time for the validity of certificates. */
    volatile Instant now = Instant.now();

    final RootCa root;
    final NodeCertificates certificates;
    final Path state;
    final Path socket;
    private final EventLoopGroup clientLoop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Listeners listeners;
    private @Nullable BoundEndpoints bound;

    ListenerFixture(Path state) {
        this(state, state.resolve("osmia.sock"), "127.0.0.1:0");
    }

    ListenerFixture(Path state, Path socket, String remote) {
        this(state, socket, remote, NODE);
    }

    /** Another manager of the same cluster. */
    static ListenerFixture besides(ListenerFixture first, Path state, String nodeId) throws IOException {
        Path certificates = Files.createDirectories(state.resolve("certificates"));
        for (String file : List.of("swarm-root-ca.crt", "swarm-root-ca.key")) {
            Files.copy(first.state.resolve("certificates").resolve(file), certificates.resolve(file));
        }
        return new ListenerFixture(state, state.resolve("osmia.sock"), "127.0.0.1:0", nodeId);
    }

    private ListenerFixture(Path state, Path socket, String remote, String nodeId) {
        this.state = state;
        this.socket = socket;
        this.root = seed(state.resolve("certificates"));
        Deque<String> ids = new ArrayDeque<>(List.of(nodeId, CLUSTER));
        this.certificates = NodeCertificates.loadOrCreate(state.resolve("certificates"), ids::remove, Instant::now,
                KeyOptions.PLAIN);
        this.listeners = new Listeners(settings(state, socket, remote), certificates, services, () -> now, GRACE);
    }

    /** Creates the root, so that the test has its key and can issue any client certificate. */
    private static RootCa seed(Path directory) {
        try {
            Files.createDirectories(directory);
            if (!Files.exists(directory.resolve("swarm-root-ca.key"))) {
                RootCa root = RootCa.create(Instant.now());
                Files.write(directory.resolve("swarm-root-ca.crt"), root.certificatePem());
                Files.write(directory.resolve("swarm-root-ca.key"), root.keyPem());
            }
            return RootCa.signing(
                    Files.readAllBytes(directory.resolve("swarm-root-ca.crt")),
                    Files.readAllBytes(directory.resolve("swarm-root-ca.key")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static NodeSettings settings(Path state, Path socket, String remote) {
        return Map.of(STATE_DIR, state.toString(), HOSTNAME, "host", LISTEN_REMOTE_API, remote, LISTEN_CONTROL_API,
                socket.toString())::get;
    }

    ListenerFixture start() throws IOException {
        bound = listeners.start();
        return this;
    }

    BoundEndpoints bound() {
        return java.util.Objects.requireNonNull(bound, "not started");
    }

    void offer(BindableService service) {
        services.addService(service, Map.of());
    }

    /** TLS without a certificate. */
    ManagedChannel anonymous() throws Exception {
        return tcp(null, null);
    }

    /** TLS without ALPN, like SwarmKit's nodes after their certificate was renewed. */
    ManagedChannel withoutAlpn() throws Exception {
        SslContext tls = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(certificates.trustManager())
                .build();
        return tcp(OptionalAlpn.of(tls));
    }

    /** Mutual TLS with a certificate issued by this cluster's root. */
    ManagedChannel withCertificate(String nodeId, String role, String cluster) throws Exception {
        return withCertificate(root, nodeId, role, cluster);
    }

    ManagedChannel withCertificate(RootCa signer, String nodeId, String role, String cluster) throws Exception {
        return withCertificate(signer, nodeId, role, cluster, Instant.now());
    }

    /**
     * @param issued time of issue; the certificate expires a day later
     */
    ManagedChannel withCertificate(RootCa signer, String nodeId, String role, String cluster, Instant issued)
            throws Exception {
        var pair = TestKeys.pair();
        byte[] csr = TestKeys.request(pair);
        byte[] chain = signer.sign(csr, nodeId, role, cluster, Duration.ofDays(1), issued);
        return tcp(pair.getPrivate(), TestKeys.certificates(chain));
    }

    /** An in-process channel, as a front opens it. */
    ManagedChannel as(ApiUser user) {
        ManagedChannel channel = bound().openAs(user);
        channels.add(channel);
        return channel;
    }

    /** The holder of a certificate that this cluster's root has issued for a day. */
    ApiUser holder(String name, String role) throws Exception {
        byte[] csr = TestKeys.request(TestKeys.pair());
        byte[] chain = root.sign(csr, name, role, CLUSTER, Duration.ofDays(1), Instant.now());
        return new ApiUser.Certified(List.of(TestKeys.certificates(chain)), "https", "192.0.2.1:5000");
    }

    ManagedChannel manager() throws Exception {
        return withCertificate("othermanager0000000000000", Credentials.MANAGER_NAME, CLUSTER);
    }

    ManagedChannel worker() throws Exception {
        return withCertificate("someworker000000000000000", "swarm-worker", CLUSTER);
    }

    private ManagedChannel tcp(@Nullable PrivateKey key, X509Certificate @Nullable [] chain) throws Exception {
        SslContextBuilder tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(certificates.trustManager());
        if (key != null && chain != null) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", key, new char[0], chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(store, new char[0]);
            tls.keyManager(keys);
        }
        return tcp(tls.build());
    }

    private ManagedChannel tcp(SslContext tls) {
        String self = bound().selfAddress();
        int port = Integer.parseInt(self.substring(self.lastIndexOf(':') + 1));
        return channel(new InetSocketAddress("127.0.0.1", port), Credentials.MANAGER_NAME, tls);
    }

    /** Opens connections as this manager does. */
    Channels channels() {
        return (address, serverName) -> {
            try {
                SslContextBuilder tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                        .trustManager(certificates.trustManager())
                        .keyManager(certificates.keyManager());
                int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
                return channel(new InetSocketAddress("127.0.0.1", port), serverName, tls.build());
            } catch (SSLException e) {
                throw new IllegalStateException(e);
            }
        };
    }

    /** Plaintext, as gRPC tools use a unix socket. */
    ManagedChannel plain(String authority) {
        return channel(UnixDomainSocketAddress.of(socket), authority, null);
    }

    /** TLS without verification and without a client certificate, as SwarmKit's clients use a unix socket. */
    ManagedChannel insecure(String authority) throws Exception {
        SslContext tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
        return channel(UnixDomainSocketAddress.of(socket), authority, tls);
    }

    private ManagedChannel channel(SocketAddress address, String authority, @Nullable SslContext tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(clientLoop)
                .channelType(
                        address instanceof UnixDomainSocketAddress
                                ? NioDomainSocketChannel.class
                                : NioSocketChannel.class)
                .overrideAuthority(authority)
                .maxInboundMessageSize(Integer.MAX_VALUE);
        ManagedChannel channel =
                (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
        channels.add(channel);
        return channel;
    }

    int unfinishedHandshakes() {
        return listeners.unfinishedHandshakes();
    }

    void stopListeners() {
        listeners.stop();
    }

    @Override
    public void close() throws InterruptedException {
        for (ManagedChannel channel : channels) {
            channel.shutdownNow();
            channel.awaitTermination(5, TimeUnit.SECONDS);
        }
        listeners.stop();
        clientLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(5, TimeUnit.SECONDS);
    }
}
