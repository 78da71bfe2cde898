package io.osmia.client.connect;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.osmia.text.HostPort;
import io.osmia.transport.OptionalAlpn;
import java.net.InetSocketAddress;
import java.util.Optional;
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
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address(place.address()))
                .channelType(NioSocketChannel.class)
                .overrideAuthority(MANAGER)
                .sslContext(context(NodeIdentity.read(place.certificates())));
        long start = System.nanoTime();
        Optional<ManagedChannel> channel = dialer.dial(builder);
        if (channel.isEmpty() && System.nanoTime() - start >= Dialer.CONNECT_BOUND.toNanos()) {
            throw new NotReachableException("no answer from " + place.address() + " within "
                    + Dialer.CONNECT_BOUND.toSeconds()
                    + " s; see whether a firewall drops the packets or the manager is overloaded, then try again");
        }
        return channel.orElseThrow(() -> new NotReachableException("no manager at " + place.address()
                + " that takes the certificate in " + place.certificates()
                + "; see whether it runs, is a manager of the same cluster, and whether the certificate has ended"
                + " or is older than a rotation of the root"));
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
                throw new NotReachableException("--host needs a port too, such as " + text + ":4242");
            }
        }
        throw new NotReachableException("no machine is known as '" + text + "'; --host takes a manager's HOST:PORT");
    }

    private static SslContext context(NodeIdentity identity) {
        try {
            return OptionalAlpn.of(GrpcSslContexts.forClient()
                    .keyManager(identity.key(), identity.chain())
                    .trustManager(identity.roots())
                    .build());
        } catch (SSLException e) {
            throw new NotReachableException("the certificate cannot be used for TLS: " + e.getMessage());
        }
    }
}
