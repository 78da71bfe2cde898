package io.osmia.ca.internal.client;

import com.google.common.base.Suppliers;
import com.google.common.net.HostAndPort;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.transport.NodeArrival;
import io.osmia.transport.OptionalAlpn;
import io.osmia.transport.TlsRules;
import io.osmia.transport.liveness.ConnectionUse;
import io.osmia.transport.liveness.TcpKeepalive;
import io.osmia.transport.liveness.WatchedSockets;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Connections to managers over TLS (rule 7.8.2). */
public final class TlsChannels implements Channels {

    /**
     * Flow control window in bytes. A fixed size avoids gRPC's bandwidth estimation, which sends a ping for each
     * message.
     */
    private static final int WINDOW = 1 << 20;

    private static final int DIAL_MILLIS = (int) Duration.ofSeconds(5).toMillis();

    private final Supplier<SslContext> context;

    public TlsChannels(SslContext context) {
        this(() -> context);
    }

    private TlsChannels(Supplier<SslContext> context) {
        this.context = context;
    }

    private static SslContext context(UnaryOperator<SslContextBuilder> how) {
        try {
            return OptionalAlpn.of(
                    GrpcSslContexts.configure(how.apply(SslContextBuilder.forClient()), SslProvider.JDK)
                            .protocols(TlsRules.PROTOCOLS)
                            .ciphers(TlsRules.SUITES, SupportedCipherSuiteFilter.INSTANCE)
                            .build());
        } catch (SSLException e) {
            throw new IllegalStateException("TLS cannot be set up with the node's certificate", e);
        }
    }

    /** Like {@link #mutual}, but initialized when the first channel is opened, which makes the node start faster. */
    public static Channels lazy(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        return new TlsChannels(Suppliers.memoize(() -> context(client -> client.keyManager(keys).trustManager(trust))));
    }

    /** Both ends present a certificate, and each must be of this cluster. */
    public static TlsChannels mutual(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        return new TlsChannels(context(client -> client.keyManager(keys).trustManager(trust)));
    }

    /** The other end must be of this cluster; this end presents no certificate (rule 7.5.2). */
    public static TlsChannels anonymous(X509ExtendedTrustManager trust) {
        return new TlsChannels(context(client -> client.trustManager(trust)));
    }

    /** Accepts any server (rule 7.5.1): only for data that is verified in another way. */
    public static TlsChannels unverified() {
        return new TlsChannels(context(client -> client.trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)));
    }

    /**
     * Overrides a default of gRPC: unix sockets do not support this option, and each connection would log a warning.
     */
    private static final @Nullable Boolean NO_KEEP_ALIVE = null;

    /** Connects to a manager's control socket, without TLS. */
    static ManagedChannel local(Path socket, EventLoopGroup threads) {
        return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .eventLoopGroup(threads)
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .overrideAuthority(Credentials.CA_NAME)
                .withOption(ChannelOption.SO_KEEPALIVE, NO_KEEP_ALIVE)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .usePlaintext()
                .build();
    }

    @Override
    public ManagedChannel open(String address, String serverName) {
        return builder(address, serverName).build();
    }

    @Override
    public ManagedChannel openWatched(String address, String serverName) {
        WatchedSockets sockets = new WatchedSockets(ConnectionUse.FORWARDING);
        return sockets.usedBy(builder(address, serverName).channelFactory(sockets).build());
    }

    /**
     * The overridden authority has no port, so the JDK cannot resume a TLS session. A resumed session would present the
     * former certificate.
     */
    private NettyChannelBuilder builder(String address, String serverName) {
        InetSocketAddress target = socketAddress(address);
        Metadata headers = new Metadata();
        if (target.getAddress() instanceof Inet4Address host) {
            headers.put(NodeArrival.DIALED, host.getHostAddress() + ":" + target.getPort());
        }
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(target);
        // In an embedding program that has Netty's native transport, gRPC would choose that one.
        InternalNettyChannelBuilder.useNioTransport(builder);
        TcpKeepalive.DIALED.forEachOption((option, value) -> builder.withOption(NioChannelOption.of(option), value));
        return builder
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .overrideAuthority(serverName)
                .sslContext(context.get())
                .flowControlWindow(WINDOW)
                .idleTimeout(Long.MAX_VALUE, TimeUnit.DAYS)
                .offloadExecutor(Runnable::run) // the steps of a handshake are shorter than a change of threads
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, DIAL_MILLIS);
    }

    /** Parses {@code host:port} or {@code [v6]:port}. A host name is resolved again for each channel. */
    private static InetSocketAddress socketAddress(String address) {
        HostAndPort parts = HostAndPort.fromString(address);
        return new InetSocketAddress(parts.getHost(), parts.getPort());
    }
}
