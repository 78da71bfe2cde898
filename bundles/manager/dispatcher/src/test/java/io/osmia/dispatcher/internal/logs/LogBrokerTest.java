package io.osmia.dispatcher.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import io.osmia.model.FeatureLevel;
import io.osmia.model.LogMerge;
import io.osmia.model.MissingOutput;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.ListenSubscriptionsRequest;
import io.osmia.wire.swarmkit.LogBrokerGrpc;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PublishLogsMessage;
import io.osmia.wire.swarmkit.PublishLogsResponse;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The broker as clients and nodes see it: rule 9.1. */
class LogBrokerTest {

    private static final long TERM = 1;
    private static final Metadata.Key<String> NODE = Metadata.Key.of("node", Metadata.ASCII_STRING_MARSHALLER);

    private final LocalStore store = new LocalStore(Instant::now);
    private final AtomicInteger ids = new AtomicInteger();
    private final String name = "log-broker-test-" + System.nanoTime();
    private volatile Duration skipped = Duration.ZERO;
    private LogBrokerComponent broker;
    private Server server;
    private ManagedChannel channel;

    private static final class CallerByHeader implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            String node = headers.containsKey(NODE) ? headers.get(NODE) : "";
            Caller caller = new Caller(node, "swarm-worker", "cluster", "127.0.0.1:5", false);
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
        }
    }

    @BeforeEach
    void begin() throws IOException {
        store.update(TERM, tx -> {
            tx.create(Table.NODES, node("n1", NodeStatus.State.READY));
            tx.create(Table.NODES, node("n2", NodeStatus.State.READY));
            return tx.create(Table.TASKS, task("t1", "n1", TaskState.RUNNING));
        });
        broker = new LogBrokerComponent(() -> TERM, store, () -> Instant.now().plus(skipped),
                () -> "s" + ids.incrementAndGet());
        server = InProcessServerBuilder.forName(name)
                .addService(ServerInterceptors.intercept(broker.bindService(), new CallerByHeader()))
                .addService(new LogsComponent(broker).bindService())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    @AfterEach
    void end() throws InterruptedException {
        channel.shutdownNow();
        broker.stop();
        server.shutdownNow();
        server.awaitTermination(5, TimeUnit.SECONDS);
        store.close();
    }

    private static Node node(String id, NodeStatus.State state) {
        return Node.newBuilder().setId(id).setStatus(NodeStatus.newBuilder().setState(state)).build();
    }

    private static Task task(String id, String node, TaskState state) {
        return Task.newBuilder()
                .setId(id)
                .setNodeId(node)
                .setServiceId("web")
                .setStatus(TaskStatus.newBuilder().setState(state))
                .build();
    }

    private void create(Task task) {
        store.update(TERM, tx -> tx.create(Table.TASKS, task));
    }

    private void setState(String nodeId, NodeStatus.State state) {
        store.update(TERM, tx -> tx.update(Table.NODES, tx.get(Table.NODES, nodeId).toBuilder()
                .setStatus(NodeStatus.newBuilder().setState(state))
                .build()));
    }

    private OpenCall<SubscribeLogsRequest, SubscribeLogsMessage> subscribe(
            UnaryOperator<LogSelector.Builder> selector, LogSubscriptionOptions.Builder options, boolean slow) {
        OpenCall<SubscribeLogsRequest, SubscribeLogsMessage> stream = new OpenCall<>(slow);
        LogsGrpc.newStub(channel).subscribeLogs(
                SubscribeLogsRequest.newBuilder()
                        .setSelector(selector.apply(LogSelector.newBuilder()))
                        .setOptions(options)
                        .build(),
                stream);
        return stream;
    }

    private OpenCall<SubscribeLogsRequest, SubscribeLogsMessage> subscribe(
            UnaryOperator<LogSelector.Builder> selector) {
        return subscribe(selector, LogSubscriptionOptions.newBuilder(), false);
    }

    private OpenCall<SubscribeLogsRequest, SubscribeLogsMessage> follow(long tail) {
        return subscribe(
                it -> it.addServiceIds("web"), LogSubscriptionOptions.newBuilder().setFollow(true).setTail(tail),
                false);
    }

    private LogBrokerGrpc.LogBrokerStub as(String node) {
        Metadata identity = new Metadata();
        identity.put(NODE, node);
        return LogBrokerGrpc.newStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(identity));
    }

    private OpenCall<ListenSubscriptionsRequest, SubscriptionMessage> listen(String node) {
        OpenCall<ListenSubscriptionsRequest, SubscriptionMessage> stream = new OpenCall<>(false);
        as(node).listenSubscriptions(ListenSubscriptionsRequest.getDefaultInstance(), stream);
        return stream;
    }

    private OpenCall<PublishLogsMessage, PublishLogsResponse> publish(String node, PublishLogsMessage... messages) {
        OpenCall<PublishLogsMessage, PublishLogsResponse> stream = new OpenCall<>(false);
        as(node).publishLogs(stream);
        for (PublishLogsMessage message : messages) {
            stream.call.onNext(message);
        }
        return stream;
    }

    private static PublishLogsMessage line(String subscription, String node, String text) {
        PublishLogsMessage.Builder message = PublishLogsMessage.newBuilder().setSubscriptionId(subscription);
        LogMessage.Builder line = message.addMessagesBuilder().setData(ByteString.copyFromUtf8(text));
        line.getContextBuilder().setNodeId(node);
        line.getTimestampBuilder().setSeconds(5);
        return message.build();
    }

    private static PublishLogsMessage close(String subscription) {
        return PublishLogsMessage.newBuilder().setSubscriptionId(subscription).setClose(true).build();
    }

    private static String text(SubscribeLogsMessage message) {
        return message.getMessages(0).getData().toStringUtf8();
    }

    @Test
    void aRequestHasToSelectSomething() throws Exception {
        OpenCall<SubscribeLogsRequest, SubscribeLogsMessage> stream = new OpenCall<>(false);
        LogsGrpc.newStub(channel).subscribeLogs(SubscribeLogsRequest.getDefaultInstance(), stream);
        assertThat(stream.end()).isEqualTo("INVALID_ARGUMENT: log selector must be provided");
        assertThat(subscribe(it -> it).end()).isEqualTo("INVALID_ARGUMENT: log selector must not be empty");
    }

    @Test
    void theStreamEndsWhenEachNodeHasPublishedAllItHas() throws Exception {
        create(task("t2", "n2", TaskState.COMPLETE));
        var one = listen("n1");
        var two = listen("n2");
        var client = subscribe(it -> it.addServiceIds("web"));
        SubscriptionMessage told = one.next();
        assertThat(told.getSelector().getServiceIdsList()).containsExactly("web");
        assertThat(told.hasOptions()).isTrue();
        assertThat(two.next().getId()).isEqualTo(told.getId());
        assertThat(publish("n1", line("s1", "n1", "first"), close("s1")).end()).isEqualTo("OK");
        assertThat(text(client.next())).isEqualTo("first");
        publish("n2", line("s1", "n2", "second"), close("s1"));
        assertThat(text(client.next())).isEqualTo("second");
        assertThat(client.end()).isEqualTo("OK");
        assertThat(one.next().getClose()).isTrue();
    }

    @Test
    void nodesAreSelectedLikeTheTasksOfServices() throws Exception {
        var node = listen("n2");
        var client = subscribe(it -> it.addNodeIds("n2"));
        publish("n2", line(node.next().getId(), "n2", "anything"), close("s1"));
        assertThat(text(client.next())).isEqualTo("anything");
        assertThat(client.end()).isEqualTo("OK");
    }

    @Test
    void whatIsMissingIsNamedAtTheEnd() throws Exception {
        setState("n2", NodeStatus.State.DOWN);
        create(task("t2", "n2", TaskState.RUNNING));
        create(task("t4", "", TaskState.SHUTDOWN).toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        create(task("t3", "", TaskState.PENDING));
        var node = listen("n1");
        var client = subscribe(it -> it.addTaskIds("t2").addTaskIds("t1").addTaskIds("t3").addTaskIds("t4"));
        publish("n1", line(node.next().getId(), "n1", "here"), close("s1"));
        assertThat(text(client.next())).isEqualTo("here");
        assertThat(client.end()).isEqualTo("UNKNOWN: warning: incomplete log stream. some logs could not be retrieved"
                + " for the following reasons: task t3 has not been scheduled, node n2 is not available");
    }

    @Test
    void aNodeThatIsReadyMayListenALittleLater() throws Exception {
        var client = subscribe(it -> it.addTaskIds("t1"));
        publish("n1", close(listen("n1").next().getId()));
        assertThat(client.end()).isEqualTo("OK");
    }

    @Test
    void aNodeThatNeverListensIsNotWaitedForLong() throws Exception {
        var client = subscribe(it -> it.addTaskIds("t1"));
        var other = listen("n2");
        subscribe(it -> it.addNodeIds("n2"));
        other.next(); // the broker now has the first subscription too
        skipped = Duration.ofSeconds(6);
        setState("n2", NodeStatus.State.READY); // wakes the loop, whose wait ignores the test's clock
        assertThat(client.end()).endsWith("reasons: node n1 is not available");
    }

    @Test
    void aNodeThatGoesAwayEndsItsPart() throws Exception {
        create(task("t2", "n2", TaskState.RUNNING));
        var one = listen("n1");
        var two = listen("n2");
        var client = subscribe(it -> it.addServiceIds("web"));
        one.next();
        two.next();
        one.call.cancel("the connection is lost", null);
        setState("n2", NodeStatus.State.DOWN); // as after a power cut: the connection stays open
        assertThat(client.end())
                .contains("node n1 disconnected unexpectedly")
                .contains("node n2 disconnected unexpectedly");
    }

    @Test
    void aClientThatFollowsAlsoGetsTasksThatComeLater() throws Exception {
        var one = listen("n1");
        var two = listen("n2");
        var client = follow(-4);
        assertThat(one.next().getOptions().getTail()).isEqualTo(-4);
        publish("n1", close("s1"));
        create(task("t2", "n2", TaskState.ASSIGNED));
        assertThat(two.next().getOptions().getTail()).as("every line of a new task is new").isZero();
        publish("n2", line("s1", "n2", "new"));
        assertThat(text(client.next())).isEqualTo("new");
        client.call.cancel("enough", null);
        assertThat(two.next().getClose()).isTrue();
        assertThat(one.next().getClose()).isTrue();
    }

    @Test
    void eachClientGetsTheLinesOfItsOwnTasks() throws Exception {
        create(task("t2", "n2", TaskState.RUNNING));
        var one = listen("n1");
        var two = listen("n2");
        var service = follow(0);
        one.next();
        two.next();
        var task = subscribe(
                it -> it.addTaskIds("t2"), LogSubscriptionOptions.newBuilder().setFollow(true), false);
        two.next();
        publish("n1", line("s1", "n1", "a"));
        assertThat(text(service.next())).isEqualTo("a");
        publish("n2", line("s1", "n2", "b"));
        assertThat(text(service.next())).isEqualTo("b");
        publish("n2", line("s2", "n2", "c"));
        assertThat(text(task.next())).isEqualTo("c");
        publish("n2", line("s1", "n2", "d"));
        assertThat(text(service.next())).isEqualTo("d");
    }

    @Test
    void everyLineOfALaterTaskIsNewAlsoOnANodeThatListensAfterIt() throws Exception {
        var one = listen("n1");
        follow(-4);
        one.next();
        create(task("t2", "n2", TaskState.ASSIGNED));
        assertThat(listen("n2").next().getOptions().getTail()).isZero();
    }

    @Test
    void aNodeThatReturnsGoesOnAfterItsLastLine() throws Exception {
        var node = listen("n1");
        var client = follow(-1);
        publish("n1", line(node.next().getId(), "n1", "before"));
        assertThat(text(client.next())).isEqualTo("before");
        node.call.cancel("the node is restarted", null);
        LogSubscriptionOptions again = listen("n1").next().getOptions();
        assertThat(again.getTail()).isZero();
        assertThat(again.getSince().getSeconds()).isEqualTo(5);
        assertThat(again.getSince().getNanos()).isEqualTo(1);
        publish("n1", line("s1", "n1", "after"));
        assertThat(text(client.next())).isEqualTo("after");
    }

    @Test
    void linesWithoutATimeMayBeMissingWhenANodeReturnsAndTheClientHearsOfIt() throws Exception {
        var node = listen("n1");
        var client = follow(0);
        PublishLogsMessage.Builder timeless = line(node.next().getId(), "n1", "before").toBuilder();
        timeless.getMessagesBuilder(0).clearTimestamp();
        publish("n1", timeless.build());
        client.next();
        node.call.cancel("the node is restarted", null);
        assertThat(listen("n1").next().getOptions().getTail()).as("new lines only").isEqualTo(-1);
        SubscribeLogsMessage notice = client.next();
        assertThat(MissingOutput.is(notice.getMessages(0))).isTrue();
        assertThat(text(notice)).contains("while node n1 was away");
    }

    /** Osmia's nodes send a time of zero for a line without a time, because SwarmKit's managers require the field. */
    @Test
    void aTimeOfZeroIsNone() throws Exception {
        var node = listen("n1");
        var client = follow(0);
        PublishLogsMessage.Builder message = line(node.next().getId(), "n1", "text").toBuilder();
        message.getMessagesBuilder(0).setTimestamp(Timestamp.getDefaultInstance());
        publish("n1", message.build());
        assertThat(client.next().getMessages(0).hasTimestamp()).isFalse();
    }

    @Test
    void aPublisherHasToSayWhatForAndWhoItIs() throws Exception {
        listen("n1");
        follow(0);
        follow(0);
        assertThat(publish("n1", line("", "n1", "x")).end()).isEqualTo("INVALID_ARGUMENT: missing subscription ID");
        assertThat(publish("n1", line("s9", "n1", "x")).end()).isEqualTo("NOT_FOUND: unknown subscription ID");
        var node = listen("n2");
        create(task("t2", "n2", TaskState.RUNNING));
        node.next();
        node.next();
        assertThat(publish("n2", line("s1", "n1", "x")).end())
                .isEqualTo("PERMISSION_DENIED: invalid NodeID: expected=n2;received=n1");
        assertThat(publish("n2", line("s1", "n2", "x"), line("s2", "n2", "x")).end())
                .isEqualTo("INVALID_ARGUMENT: different subscription IDs in the same session");
        assertThat(publish("", line("s1", "", "x")).end()).startsWith("PERMISSION_DENIED: ");
    }

    @Test
    void aSlowClientSlowsDownTheNode() throws Exception {
        var node = listen("n1");
        var client = subscribe(it -> it.addTaskIds("t1"), LogSubscriptionOptions.newBuilder(), true);
        node.next();
        AtomicInteger sent = new AtomicInteger();
        int all = 1_000;
        as("n1").publishLogs(new ClientResponseObserver<PublishLogsMessage, PublishLogsResponse>() {
            @Override
            public void beforeStart(ClientCallStreamObserver<PublishLogsMessage> call) {
                call.setOnReadyHandler(() -> {
                    while (call.isReady() && sent.get() < all) {
                        call.onNext(line("s1", "n1", "" + sent.getAndIncrement()));
                        if (sent.get() == all) {
                            call.onNext(close("s1"));
                        }
                    }
                });
            }

            @Override
            public void onNext(PublishLogsResponse nothing) {
                // the response is empty
            }

            @Override
            public void onError(Throwable cause) {
                sent.set(-1);
            }

            @Override
            public void onCompleted() {
                // the client sees the end
            }
        });
        for (int i = 0; i < all; i++) {
            client.call.request(1);
            assertThat(text(client.next())).isEqualTo("" + i);
            assertThat(sent.get()).as("sent when %s were read", i + 1).isLessThan(i + 10);
        }
        client.call.request(1);
        assertThat(client.end()).isEqualTo("OK");
    }

    @Test
    void whenTheLeaderStopsAllStreamsEnd() throws Exception {
        var node = listen("n1");
        var client = follow(0);
        node.next();
        broker.stop();
        assertThat(client.end()).isEqualTo("ABORTED: broker is not running");
        assertThat(node.end()).isEqualTo("ABORTED: broker is not running");
        assertThat(follow(0).end()).isEqualTo("ABORTED: broker is not running");
    }

    private void runOsmiaOnBothNodes() {
        for (String id : List.of("n1", "n2")) {
            store.update(TERM, tx -> {
                Node.Builder node = tx.get(Table.NODES, id).toBuilder();
                node.getDescriptionBuilder().getEngineBuilder().putLabels(FeatureLevel.LABEL,
                        "" + FeatureLevel.CURRENT);
                return tx.update(Table.NODES, node.build());
            });
        }
        create(task("t2", "n2", TaskState.FAILED));
    }

    private static PublishLogsMessage linesAt(String node, int... seconds) {
        PublishLogsMessage.Builder message = PublishLogsMessage.newBuilder().setSubscriptionId("s1");
        for (int second : seconds) {
            message.addMessages(line("s1", node, "" + second).getMessages(0).toBuilder()
                    .setTimestamp(Timestamp.newBuilder().setSeconds(second)));
        }
        return message.build();
    }

    private static List<String> next(OpenCall<?, SubscribeLogsMessage> client, int count) throws Exception {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            client.next().getMessagesList().forEach(line -> texts.add(line.getData().toStringUtf8()));
        }
        return texts;
    }

    @Test
    void theLinesOfAllNodesAreSortedByTime() throws Exception {
        runOsmiaOnBothNodes();
        var one = listen("n1");
        var two = listen("n2");
        var client = follow(0);
        one.next();
        two.next();

        publish("n1", linesAt("n1", 2, 3), linesAt("n1", 6), linesAt("n1"), linesAt("n1", 7));
        publish("n2", linesAt("n2", 1, 4), linesAt("n2", 5), linesAt("n2"));

        assertThat(next(client, 7)).containsExactly("1", "2", "3", "4", "5", "6", "7");
    }

    @Test
    void aNodeThatHangsHoldsUpTheOthersOnlyForSomeSeconds() throws Exception {
        runOsmiaOnBothNodes();
        var one = listen("n1");
        var two = listen("n2");
        var client = follow(0);
        one.next();
        two.next();
        publish("n1", linesAt("n1", 2));

        skipped = LogMerge.SILENCE.plusSeconds(1);

        assertThat(next(client, 1)).containsExactly("2");
    }

    @Test
    void aClientThatFollowsHearsOfANodeThatIsOrGoesDown() throws Exception {
        var node = listen("n1");
        var first = follow(0);
        node.next();

        setState("n1", NodeStatus.State.DOWN);

        SubscribeLogsMessage notice = first.next();
        assertThat(text(notice)).isEqualTo("node n1 is not available\n");
        assertThat(MissingOutput.is(notice.getMessages(0))).isTrue();
        assertThat(notice.getMessages(0).getContext().getTaskId()).isEqualTo("t1");
        assertThat(text(follow(0).next())).isEqualTo(text(notice));
    }
}
