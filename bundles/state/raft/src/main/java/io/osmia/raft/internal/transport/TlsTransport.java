package io.osmia.raft.internal.transport;

import io.osmia.raft.Exclusion;
import io.osmia.raft.RaftConfig;
import io.osmia.raft.internal.disk.RatisField;
import io.osmia.roles.Credentials;
import io.osmia.roles.LogTimings;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * Ratis's transport over gRPC between managers, with mutual TLS of ours. Ratis makes it by its class name, hence public with a
 * public constructor.
 */
public final class TlsTransport implements RpcType {

    private static final String ACCESS = "osmia.raft.access";

    /**
     * The settings for admitting other members and answering them.
     *
     * @param excluded nodes that are kept out although their certificate is valid
     * @param readIndex the read index of this member, for others that ask
     */
    private record Access(
            Credentials credentials, Exclusion excluded, Supplier<CompletableFuture<Long>> readIndex,
            LogTimings metrics, MemberNetwork network, Supplier<Duration> stall) {

        ManagerGate gate() {
            return new ManagerGate(credentials, excluded);
        }
    }

    /**
     * The parameters for a server with this transport.
     *
     * @param readIndex the read index, when this member leads; fails otherwise
     * @param stall the answer to {@link MemberCalls#STALL}
     */
    public static Parameters parameters(
            Credentials credentials, RaftConfig config, Supplier<CompletableFuture<Long>> readIndex,
            MemberNetwork network, Supplier<Duration> stall) {
        Parameters parameters = new Parameters();
        parameters.put(ACCESS, new Access(credentials, config.excluded(), readIndex, config.timings(), network, stall),
                Access.class);
        return parameters;
    }

    @Override
    public String name() {
        return TlsTransport.class.getName();
    }

    @Override
    public ServerFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {

        private final Access access;
        private final MemberNetwork network;

        Factory(Parameters parameters) {
            super(parameters);
            this.access = Objects.requireNonNull(parameters.get(ACCESS, Access.class), ACCESS);
            this.network = access.network();
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
            return network.appenders.make(division, state, follower);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            ManagerGate gate = access.gate();
            SslContext accepting = UnresumedTls.server(access.credentials(), gate);
            ReceivedChunks chunks = new ReceivedChunks();
            GrpcServicesImpl.Builder services = GrpcServicesImpl.newBuilder()
                    .setServer(MemberRequests.before(server, chunks, access.metrics()))
                    .setCustomizer((builder, types) -> hardened(network.loops.serve(builder), gate, accepting)
                            .addService(MemberCalls.service(server, access.readIndex(), access.stall(),
                                    network.appenders, chunks)))
                    .setServerSslContextForServer(accepting)
                    .setServerSslContextForClient(UnresumedTls.client(access.credentials(), gate))
                    .setAdminSslContext(accepting)
                    .setClientSslContext(accepting);
            GrpcServices built = services.build();
            try {
                // Ratis reads this field for each connection, and closes the loops only if the field was set before the build.
                RatisField.DIALING_THREADS.write(services, network.loops);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e); // RatisFieldTest ensures that the field exists
            }
            return built;
        }

        private static NettyServerBuilder hardened(
                NettyServerBuilder builder, ManagerGate gate, SslContext accepting) {
            return new HandshakeGate(accepting).guard(builder).intercept(new MembersOnly(gate));
        }
    }
}
