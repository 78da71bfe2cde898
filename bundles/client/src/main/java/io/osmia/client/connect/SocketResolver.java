package io.osmia.client.connect;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Gives one channel a unix socket with any path; gRPC's own scheme only takes characters that are valid in a URI. */
final class SocketResolver extends NameResolverProvider {

    private static final String SCHEME = "osmia-socket";
    private static final int PRIORITY = 5;

    private final SocketAddress address;

    private SocketResolver(Path socket) {
        address = UnixDomainSocketAddress.of(socket);
    }

    @SuppressWarnings("deprecation") // the alternative is a registration for the whole process
    static NettyChannelBuilder channel(Path socket) {
        return NettyChannelBuilder.forTarget(SCHEME + ":///socket").nameResolverFactory(new SocketResolver(socket));
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new Resolved(address);
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
        return Set.of(UnixDomainSocketAddress.class);
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    private static final class Resolved extends NameResolver {

        private final SocketAddress address;

        Resolved(SocketAddress address) {
            this.address = address;
        }

        @Override
        public String getServiceAuthority() {
            return "localhost";
        }

        @Override
        public void start(Listener2 listener) {
            listener.onResult(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(address))))
                    .build());
        }

        @Override
        public void shutdown() {
            // the resolver holds no resources
        }
    }
}
