package io.osmia.shell.internal.connect;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.osmia.shell.NotReachable;
import io.osmia.shell.Place;
import io.osmia.text.HostPort;
import io.osmia.transport.OptionalAlpn;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Channels to a manager's remote API, as another manager would open them (rule 7.8). */
final class RemoteConnector {

    /** The name that every manager's certificate has. */
    private static final String MANAGER = "swarm-manager";

    private final Dialer dialer;

    RemoteConnector(Dialer dialer) {
        this.dialer = dialer;
    }

    Channel connect(Place.Remote place) throws NotReachable {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address(place.address()))
                .channelType(NioSocketChannel.class)
                .overrideAuthority(MANAGER)
                .sslContext(context(NodeIdentity.read(place.certificates())));
        long start = System.nanoTime();
        Optional<ManagedChannel> channel = dialer.dial(builder);
        if (channel.isEmpty() && System.nanoTime() - start >= Dialer.CONNECT_BOUND.toNanos()) {
            throw new NotReachable("no answer from " + place.address() + " within " + Dialer.CONNECT_BOUND.toSeconds()
                    + " s; see whether a firewall drops the packets or the manager is overloaded, then try again");
        }
        return channel.orElseThrow(() -> new NotReachable("no manager at " + place.address()
                + " that takes the certificate in " + place.certificates()
                + "; see whether it runs, is a manager of the same cluster, and whether the certificate has ended"
                + " or is older than a rotation of the root"));
    }

    private static InetSocketAddress address(String text) throws NotReachable {
        try {
            HostPort named = HostPort.parse(text);
            InetSocketAddress address = new InetSocketAddress(named.host(), named.port());
            if (!named.host().isEmpty() && !address.isUnresolved()) {
                return address;
            }
        } catch (IllegalArgumentException notAnAddress) {
            if (!text.contains(":")) {
                throw new NotReachable("--host needs a port too, such as " + text + ":4242");
            }
        }
        throw new NotReachable("no machine is known as '" + text + "'; --host takes a manager's HOST:PORT");
    }

    private static SslContext context(NodeIdentity identity) throws NotReachable {
        try {
            return OptionalAlpn.of(GrpcSslContexts.forClient()
                    .keyManager(identity.key(), identity.chain())
                    .trustManager(identity.roots())
                    .build());
        } catch (SSLException e) {
            throw new NotReachable("the certificate cannot be used for TLS: " + e.getMessage());
        }
    }
}
