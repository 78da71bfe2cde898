package io.osmia.docker.api.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpExchange;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListNodesResponse;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerEventsTest {

    /** An engine of API 1.52 with an event of half a minute ago, and one of this moment. */
    private static final class Engine extends EnginesGrpc.EnginesImplBase implements StreamObserver<EngineInput> {

        private final int lead;
        private volatile StreamObserver<EngineOutput> answers;

        Engine(int lead) {
            this.lead = lead;
        }

        @Override
        public StreamObserver<EngineInput> read(StreamObserver<EngineOutput> observer) {
            answers = observer;
            return this;
        }

        @Override
        public void onNext(EngineInput input) {
            Instant now = Instant.now().plusSeconds(lead);
            long since = input.getStart().getQueryList().stream().filter(pair -> pair.getName().equals("since"))
                    .mapToLong(pair -> Long.parseLong(pair.getValue())).findFirst().orElse(Long.MAX_VALUE);
            answers.onNext(EngineOutput.newBuilder()
                    .setAnswer(EngineAnswer.newBuilder().setStatus(200).setTime(Times.of(now)))
                    .setData(ByteString
                            .copyFromUtf8(event("old", now.minusSeconds(30), since) + event("new", now, since)))
                    .build());
        }

        private static String event(String id, Instant time, long since) {
            return time.getEpochSecond() < since ? "" : """
                    {"Type":"container","Action":"start","Actor":{"ID":"%s","Attributes":{"image":"shop"}},"timeNano":%d}
                    """.formatted(id, ChronoUnit.NANOS.between(Instant.EPOCH, time));
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }

    private static final class OneNode extends ControlGrpc.ControlImplBase {
        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesResponse> answer) {
            ListNodesResponse.Builder nodes = ListNodesResponse.newBuilder();
            nodes.addNodesBuilder().setId("n1").getDescriptionBuilder().getEngineBuilder()
                    .putLabels(ContainerTasks.ENGINE_LABEL, "docker");
            answer.onNext(nodes.build());
            answer.onCompleted();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-600, 0, 600})
    void theEventsBeginWithTheRequestWhateverTheClockOfTheNode(int lead) throws Exception {
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name).addService(new Engine(lead)).addService(new OneNode())
                .directExecutor().build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        Map<String, Object> exchange = Map.of("api", Optional.of(channel), "query", Map.of(), "isFromTask", false);
        Request request = new Request((HttpExchange) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HttpExchange.class}, (_, method, _) -> exchange.get(method.getName())), 44, "");
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Instant start = Instant.now();

        try (var _ =
                new ContainerEvents(request, request.filters(), start, line -> lines.add(new String(line, UTF_8)))) {
            JsonElement first = JsonParser.parseString(String.valueOf(lines.poll(20, TimeUnit.SECONDS)));

            assertThat(GoJson.text(first, "id")).isEqualTo("new");
            assertThat(GoJson.text(first, "from")).isEqualTo("shop");
            assertThat(GoJson.number(first, "time")).isBetween(start.getEpochSecond(), start.getEpochSecond() + 60);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
