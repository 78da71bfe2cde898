package io.osmia.docker.api.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.osmia.http.HttpExchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client and a server of gRPC at the two ends. The server answers a build with its request. */
@Timeout(60)
class BuildKitTunnelTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final MethodDescriptor<Empty, Empty> SOLVE = MethodDescriptor
            .newBuilder(ProtoUtils.marshaller(Empty.getDefaultInstance()),
                    ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("moby.buildkit.v1.Control/Solve").build();
    private static final int RESULT = 1;
    private static final int OPTIONS = 7;

    private interface Serving {
        void serve(HttpExchange.Upgraded client) throws IOException;
    }

    private final List<Map<String, String>> results = new CopyOnWriteArrayList<>();
    private Server engine;
    private ServerSocket front;
    private ManagedChannel buildx;

    @BeforeEach
    void start() throws IOException {
        engine = NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .addService(ServerServiceDefinition.builder(SOLVE.getServiceName())
                        .addMethod(SOLVE, ServerCalls.asyncUnaryCall((request, answer) -> {
                            answer.onNext(request);
                            answer.onCompleted();
                        })).build())
                .build().start();
        front = new ServerSocket(0, 1, LOOPBACK);
        buildx = NettyChannelBuilder.forAddress(front.getLocalSocketAddress()).usePlaintext().build();
    }

    @AfterEach
    void end() throws IOException {
        buildx.shutdownNow();
        engine.shutdownNow();
        front.close();
    }

    private void serveOneConnection(Serving serving) {
        Thread.startVirtualThread(() -> {
            try (ServerSocket once = front; Socket client = once.accept()) {
                serving.serve(new HttpExchange.Upgraded(client.getInputStream(), client.getOutputStream()));
            } catch (IOException closed) {
                // The test has ended.
            }
        });
    }

    private static void failIfAsked(Map<String, String> entries) throws IOException {
        if (entries.containsKey("fail")) {
            throw new IOException(entries.get("fail"));
        }
    }

    private void build(int field, String key, String value) {
        UnknownFieldSet entry = UnknownFieldSet.newBuilder().addField(1, field(ByteString.copyFromUtf8(key)))
                .addField(2, field(ByteString.copyFromUtf8(value))).build();
        ClientCalls.blockingUnaryCall(buildx, SOLVE, CallOptions.DEFAULT, Empty.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(field, field(entry.toByteString())).build())
                .build());
    }

    private static UnknownFieldSet.Field field(ByteString bytes) {
        return UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build();
    }

    @Test
    void aBuildEndsAfterItsResultIsHandledAndFailuresLeaveTheConnectionUsable() {
        serveOneConnection(client -> {
            try (Socket socket = new Socket(LOOPBACK, engine.getPort())) {
                new BuildKitTunnel(client, BuildKitTunnelTest::failIfAsked, result -> {
                    failIfAsked(result);
                    results.add(result);
                }).run(socket.getInputStream(), socket.getOutputStream(), () -> {});
            }
        });
        String severalFrames = "x".repeat(100_000);

        assertThatThrownBy(() -> build(OPTIONS, "fail", "not allowed: 100 %"))
                .hasMessageEndingWith("not allowed: 100 %");
        assertThatThrownBy(() -> build(RESULT, "fail", "not copied")).hasMessageEndingWith("not copied");
        build(RESULT, "image.name", severalFrames);

        assertThat(results).containsExactly(Map.of("image.name", severalFrames));
    }

    @Test
    void withoutBuildKitEachCallGetsTheReason() {
        serveOneConnection(client -> BuildKitTunnel.refuse(client, "set DOCKER_BUILDKIT=0"));

        assertThatThrownBy(() -> build(RESULT, "a", "b")).hasMessageEndingWith("set DOCKER_BUILDKIT=0");
    }
}
