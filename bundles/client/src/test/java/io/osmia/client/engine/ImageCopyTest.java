package io.osmia.client.engine;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageCopyTest {

    @Test
    void anImageThatContainerdCannotUnpackIsNotCopied() throws IOException {
        String failure = "Error unpacking image app:1: no space left on device";
        String name = InProcessServerBuilder.generateName();
        Server leader = InProcessServerBuilder.forName(name)
                .addService(ServerServiceDefinition.builder(EnginesGrpc.SERVICE_NAME)
                        .addMethod(EnginesGrpc.getReadMethod(), (call, _) -> answer(call, 404, "{}"))
                        .addMethod(EnginesGrpc.getSendMethod(),
                                (call, _) -> answer(call, 200, "{\"stream\": \"" + failure + "\"}"))
                        .build())
                .build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            NodeEngines engines = new NodeEngines(channel, List.of(Node.newBuilder().setId("n1").build()));
            assertThat(ImageCopy.copy(engines, "app:1", new JsonObject(), InputStream::nullInputStream))
                    .map(outcome -> outcome.result() + " " + outcome.reason()).containsExactly("FAILED " + failure);
        } finally {
            channel.shutdownNow();
            leader.shutdownNow();
        }
    }

    private static ServerCall.Listener<EngineInput> answer(ServerCall<EngineInput, EngineOutput> call, int status,
            String body) {
        call.request(Integer.MAX_VALUE);
        call.sendHeaders(new Metadata());
        call.sendMessage(EngineOutput.newBuilder().setAnswer(EngineAnswer.newBuilder().setStatus(status))
                .setData(ByteString.copyFromUtf8(body)).build());
        call.close(Status.OK, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
