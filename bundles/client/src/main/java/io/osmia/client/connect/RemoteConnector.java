package io.osmia.client.connect;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.osmia.client.connect.NotReachableException.Reason;
import io.osmia.text.HostPort;
import io.osmia.transport.OptionalAlpn;
import io.osmia.transport.liveness.ConnectionUse;
import io.osmia.transport.liveness.WatchedSockets;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Opens channels to a manager's remote API, with mutual TLS (rule 7.8). */
final class RemoteConnector {

    /** The name that every manager's certificate has. */
    private static final String MANAGER = "swarm-manager";

    private final Dialer dialer;

    RemoteConnector(Dialer dialer) {
        this.dialer = dialer;
    }

    Channel connect(ManagerAddress.Remote place) {
        if (place.address().contains(",")) {
            return connectToAny(several(place.address()), place.certificates(),
                    context(NodeIdentity.read(place.certificates())));
        }
        InetSocketAddress manager = address(place.address());
        SslContext tls = context(NodeIdentity.read(place.certificates()));
        long start = System.nanoTime();
        Optional<Channel> channel = connectToOne(manager, tls);
        if (channel.isEmpty() && System.nanoTime() - start >= Dialer.CONNECT_BOUND.toNanos()) {
            throw new NotReachableException("no answer from " + place.address() + " within "
                    + Dialer.CONNECT_BOUND.toSeconds()
                    + " s; check whether a firewall drops the packets or the manager is overloaded, then try again");
        }
        return channel.orElseThrow(() -> noManager(place.address(), place.certificates()));
    }

    Channel connectWithoutCertificate(String address, Path root) {
        if (address.contains(",")) {
            String[] firstAndRest = address.strip().split("\\s*,\\s*", 2);
            try {
                return connectWithoutCertificate(firstAndRest[0], root);
            } catch (NotReachableException e) {
                return connectWithoutCertificate(firstAndRest[1], root);
            }
        }
        SslContext tls = context(SslContextBuilder.forClient().trustManager(NodeIdentity.certificates(root)));
        return connectToOne(address(address), tls)
                .orElseThrow(() -> new NotReachableException(
                        "no manager at " + address + " has a certificate from the root CA in " + root
                                + "; check whether it is running, and whether the root was rotated"));
    }

    Channel connectToCluster(Path certificates) {
        SslContext tls = context(NodeIdentity.read(certificates));
        return connectToAny(ManagersFile.read(certificates), certificates, tls);
    }

    private static List<HostPort> several(String addresses) {
        try {
            return Stream.of(addresses.split(",", -1)).map(String::strip).map(HostPort::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new NotReachableException(
                    "'" + addresses + "' is not a list of managers; write it like m1:4242,m2:4242");
        }
    }

    private Channel connectToAny(List<HostPort> managers, Path certificates, SslContext tls) {
        // gRPC resolves the names at each connection, so an unknown name only makes its manager unavailable.
        List<ManagedChannel> channels = managers.stream().map(manager -> openOneOfSeveral(manager, tls)).toList();
        for (int i = 0; i < channels.size(); i++) {
            if (Dialer.becomesReady(channels.get(i))) {
                return new FailoverChannel(channels, i);
            }
        }
        throw noManager(managers.stream().map(HostPort::toString).collect(Collectors.joining(" or ")), certificates);
    }

    private ManagedChannel openOneOfSeveral(HostPort manager, SslContext tls) {
        WatchedSockets sockets = new WatchedSockets(ConnectionUse.CLIENT_OF_SEVERAL);
        return sockets.usedBy(
                dialer.open(secured(NettyChannelBuilder.forAddress(manager.host(), manager.port()), sockets, tls)));
    }

    /** With a single manager too, the {@link FailoverChannel} connects again as soon as a call has failed. */
    private Optional<Channel> connectToOne(InetSocketAddress manager, SslContext tls) {
        WatchedSockets sockets = new WatchedSockets(ConnectionUse.CLIENT_OF_ONE);
        return dialer.dial(secured(NettyChannelBuilder.forAddress(manager), sockets, tls))
                .map(channel -> new FailoverChannel(List.of(sockets.usedBy(channel)), 0));
    }

    /** The limit for connecting keeps TCP's pauses between its attempts short. */
    private static NettyChannelBuilder secured(NettyChannelBuilder builder, WatchedSockets sockets, SslContext tls) {
        return builder.channelFactory(sockets).overrideAuthority(MANAGER).sslContext(tls)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Dialer.CONNECT_BOUND.toMillis());
    }

    private static NotReachableException noManager(String address, Path certificates) {
        X509Certificate own = NodeIdentity.read(certificates).chain().getFirst();
        Instant end = own.getNotAfter().toInstant();
        if (Instant.now().isAfter(end)) {
            return new NotReachableException("the certificate in " + certificates + " has expired at " + end
                    + "; log in again, or get a new one with 'osmia cluster certificate' on a manager");
        }
        return new NotReachableException("no manager at " + address + " that accepts the certificate in " + certificates
                + "; check whether it is running, is a manager of the same cluster, and whether the certificate"
                + " is older than a rotation of the root");
    }

    private static InetSocketAddress address(String text) {
        try {
            HostPort named = HostPort.parse(text);
            InetSocketAddress address = new InetSocketAddress(named.host(), named.port());
            if (!named.host().isEmpty() && !address.isUnresolved()) {
                return address;
            }
        } catch (IllegalArgumentException notAnAddress) {
            if (!text.contains(":")) {
                throw new NotReachableException(Reason.NO_PORT,
                        "the address needs a port too, such as " + text + ":4242");
            }
        }
        throw new NotReachableException(Reason.UNKNOWN_HOST, "cannot resolve the host name '" + text + "'");
    }

    private static SslContext context(NodeIdentity identity) {
        return context(SslContextBuilder.forClient().keyManager(identity.key(), identity.chain())
                .trustManager(identity.roots()));
    }

    private static SslContext context(SslContextBuilder tls) {
        try {
            return OptionalAlpn.of(GrpcSslContexts.configure(tls, SslProvider.JDK).build());
        } catch (SSLException e) {
            throw new NotReachableException("the certificate cannot be used for TLS: " + e.getMessage());
        }
    }
}
