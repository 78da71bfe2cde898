package io.osmia.client.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEnginesTest {

    @ParameterizedTest
    @CsvSource({"NODE_FAILED, any text", "OTHER, the request to the container engine of node host-1 failed"})
    void theDeadEngineOfANamedNodeIsAReply(RefusalCode code, String text) throws IOException {
        assertThat(ask(code, text)).map(EngineReply::status).containsExactly(EngineReply.UNREACHABLE);
    }

    @Test
    void aFailureOfTheLeaderEndsTheRequest() {
        assertThatThrownBy(() -> ask(RefusalCode.OTHER, "the cluster's leader has changed"))
                .hasMessageContaining("leader");
    }

    private static List<EngineReply> ask(RefusalCode code, String text) throws IOException {
        Metadata trailers = new Metadata();
        code.about("").addTo(trailers);
        String name = InProcessServerBuilder.generateName();
        Server leader = InProcessServerBuilder.forName(name)
                .addService(ServerServiceDefinition.builder(EnginesGrpc.SERVICE_NAME)
                        .addMethod(EnginesGrpc.getReadMethod(), (call, _) -> {
                            call.close(Status.UNAVAILABLE.withDescription(text), trailers);
                            return new ServerCall.Listener<>() {};
                        }).build())
                .build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        Node.Builder node = Node.newBuilder().setId("n1");
        node.getSpecBuilder().getAnnotationsBuilder().setName("database");
        node.getDescriptionBuilder().setHostname("host-1");
        try {
            return new NodeEngines(channel, List.of(node.build())).ask(EngineCall.request("", "GET", "/images/json"));
        } finally {
            channel.shutdownNow();
            leader.shutdownNow();
        }
    }
}
