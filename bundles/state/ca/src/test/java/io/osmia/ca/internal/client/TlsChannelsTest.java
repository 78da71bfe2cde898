package io.osmia.ca.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.osmia.ca.KeyOptions;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.transport.OptionalAlpn;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.GetRootCACertificateRequest;
import io.osmia.wire.swarmkit.GetRootCACertificateResponse;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsChannelsTest {

    @TempDir
    Path folder;

    private static final class Ca extends CAGrpc.CAImplBase {
        @Override
        public void getRootCACertificate(
                GetRootCACertificateRequest request, StreamObserver<GetRootCACertificateResponse> answer) {
            answer.onNext(GetRootCACertificateResponse.newBuilder()
                    .setCertificate(ByteString.copyFromUtf8("root"))
                    .build());
            answer.onCompleted();
        }
    }

    /** A server without ALPN, like SwarmKit's managers after their certificate was renewed. */
    @Test
    void aManagerThatNamesNoProtocolIsSpokenTo() throws Exception {
        Queue<String> ids = new ArrayDeque<>(List.of("manager1", "cluster1"));
        NodeCertificates own = NodeCertificates.loadOrCreate(folder, ids::remove, Instant::now, KeyOptions.PLAIN);
        SslContext withoutAlpn = SslContextBuilder.forServer(own.keyManager()).sslProvider(SslProvider.JDK).build();
        Server manager = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .sslContext(OptionalAlpn.of(withoutAlpn))
                .addService(new Ca())
                .build()
                .start();
        ManagedChannel channel = TlsChannels.anonymous(own.trustManager())
                .open("127.0.0.1:" + manager.getPort(), "swarm-ca");
        try {
            assertThat(CAGrpc.newBlockingStub(channel)
                    .getRootCACertificate(GetRootCACertificateRequest.getDefaultInstance())
                    .getCertificate()
                    .toStringUtf8())
                    .isEqualTo("root");
        } finally {
            channel.shutdownNow();
            manager.shutdownNow().awaitTermination();
        }
    }
}
