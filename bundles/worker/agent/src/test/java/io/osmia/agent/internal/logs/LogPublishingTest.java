package io.osmia.agent.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.task.FakeExecutor;
import io.osmia.agent.internal.task.FakeMachine;
import io.osmia.agent.internal.task.Reports;
import io.osmia.agent.internal.task.Tasks;
import io.osmia.agent.internal.task.Worker;
import io.osmia.api.executor.ExecutorException;
import io.osmia.dispatcher.internal.logs.LogBrokerComponent;
import io.osmia.dispatcher.internal.logs.LogsComponent;
import io.osmia.model.MissingOutput;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.templates.TaskData;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogStream;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two agents with the leader's real log broker, over gRPC: rule 9.1. */
class LogPublishingTest {

    private static final long TERM = 1;
    private static final Metadata.Key<String> NODE = Metadata.Key.of("node", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir
    private Path directory;

    private final LocalStore store = new LocalStore(Instant::now);
    private final AtomicInteger ids = new AtomicInteger();
    private final String name = "log-publishing-test-" + System.nanoTime();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private LogBrokerComponent broker;
    private Server server;
    private ManagedChannel client;
    private Machine one;
    private Machine two;

    /** A machine with an agent. */
    private final class Machine {

        private final FakeMachine machine = new FakeMachine();
        private final ExecutorRegistry executors = new ExecutorRegistry();
        private final FakeExecutor executor = new FakeExecutor(machine, "1");
        private final String nodeId;
        private final Worker worker;
        private final SessionCall publishing;
        private ManagedChannel manager;

        Machine(String nodeId) throws IOException {
            this.nodeId = nodeId;
            executors.add(executor);
            worker = new Worker(
                    new TaskData.Node(nodeId, "", "", ""),
                    Journals.in(directory.resolve(nodeId)),
                    new TaskHost(executors),
                    new Nobody(),
                    () -> Instant.EPOCH,
                    Duration.ofMillis(20));
            worker.start();
            publishing = LogPublishing.of(nodeId, worker, executors);
        }

        void connect() {
            Metadata identity = new Metadata();
            identity.put(NODE, nodeId);
            manager = InProcessChannelBuilder.forName(name)
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(identity))
                    .build();
            publishing.up(manager);
        }

        void disconnect() {
            publishing.down(manager);
            manager.shutdownNow();
        }

        void run(String taskId) throws InterruptedException {
            worker.update(Tasks.assigned(taskId));
            machine.awaitVerb("await " + taskId, 1);
            store.update(TERM, tx -> tx.create(
                    Table.TASKS,
                    Tasks.task(taskId, TaskState.RUNNING).toBuilder()
                            .setNodeId(nodeId)
                            .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING))
                            .build()));
        }

        void close() {
            publishing.close();
            if (manager != null) {
                manager.shutdownNow();
            }
            worker.close();
        }
    }

    private static final class Nobody implements Reports {
        @Override
        public void report(String taskId, TaskStatus status) {}

        @Override
        public void forget(String taskId) {}
    }

    private static final class CallerByHeader implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Caller caller = new Caller(headers.get(NODE), "swarm-worker", "cluster", "127.0.0.1:5", false);
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
        }
    }

    @BeforeEach
    void begin() throws Exception {
        lead();
        client = InProcessChannelBuilder.forName(name).build();
        for (String id : List.of("n1", "n2")) {
            store.update(TERM, tx -> tx.create(
                    Table.NODES,
                    io.osmia.wire.swarmkit.Node.newBuilder()
                            .setId(id)
                            .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY))
                            .build()));
        }
        one = new Machine("n1");
        two = new Machine("n2");
        one.connect();
        two.connect();
    }

    private void lead() throws IOException {
        broker = new LogBrokerComponent(() -> TERM, store, Instant::now, () -> "s" + ids.incrementAndGet());
        server = InProcessServerBuilder.forName(name)
                .addService(ServerInterceptors.intercept(broker.bindService(), new CallerByHeader()))
                .addService(new LogsComponent(broker).bindService())
                .build()
                .start();
    }

    @AfterEach
    void end() throws InterruptedException {
        client.shutdownNow();
        one.close();
        two.close();
        broker.stop();
        server.shutdownNow();
        server.awaitTermination(5, TimeUnit.SECONDS);
        store.close();
    }

    /** Subscribes to the service's logs, and collects the lines and then the end of the stream. */
    private void subscribe(LogSubscriptionOptions.Builder options) {
        SubscribeLogsRequest request = SubscribeLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addServiceIds("service"))
                .setOptions(options)
                .build();
        LogsGrpc.newStub(client).subscribeLogs(request, new StreamObserver<>() {
            @Override
            public void onNext(SubscribeLogsMessage message) {
                message.getMessagesList().forEach(line -> lines.add(text(line)));
            }

            @Override
            public void onError(Throwable cause) {
                lines.add(String.valueOf(Status.fromThrowable(cause).getDescription()));
            }

            @Override
            public void onCompleted() {
                lines.add("end");
            }
        });
    }

    private static String text(LogMessage line) {
        String stream = line.getStream() == LogStream.LOG_STREAM_STDERR ? " err: " : " out: ";
        return line.getContext().getTaskId() + "@" + line.getContext().getNodeId()
                + (MissingOutput.is(line) ? " missing: " : stream) + line.getData().toStringUtf8().replace("\n", "⏎");
    }

    /** The next log lines; lines of different nodes come in any order. */
    private List<String> next(int count) throws InterruptedException {
        List<String> next = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String line = lines.poll(20, TimeUnit.SECONDS);
            assertThat(line).as("line after %s", next).isNotNull();
            next.add(line);
        }
        return next;
    }

    @Test
    void theOutputOfAllNodesComesInOneStream() throws Exception {
        one.run("a");
        two.run("b");
        subscribe(LogSubscriptionOptions.newBuilder().setTail(-6));
        assertThat(next(4)).containsExactlyInAnyOrder(
                "a@n1 out: out of a⏎", "a@n1 err: err⏎", "b@n2 out: out of b⏎", "b@n2 err: err⏎");
        assertThat(next(1)).containsExactly("end");
        assertThat(one.machine.verbs()).as("the last five lines").contains("read a false 5");
    }

    @Test
    void outputThatCannotBeReadHasItsReason() throws Exception {
        one.run("a");
        one.executor.fail("read a", ExecutorException.permanent("its log driver keeps nothing"));
        subscribe(LogSubscriptionOptions.newBuilder());
        assertThat(next(2)).containsExactly(
                "a@n1 missing: task a: its output cannot be read: its log driver keeps nothing⏎", "end");
    }

    @Test
    void aPositiveNumberOfLinesCountsFromTheStart() throws Exception {
        one.run("a");
        subscribe(LogSubscriptionOptions.newBuilder().setTail(1));
        assertThat(next(2)).containsExactly("a@n1 out: out of a⏎", "end");
    }

    @Test
    void followingGoesOnWithTheTaskThatReplacesAnother() throws Exception {
        one.run("a");
        subscribe(LogSubscriptionOptions.newBuilder().setFollow(true));
        assertThat(next(2)).containsExactly("a@n1 out: out of a⏎", "a@n1 err: err⏎");
        one.machine.exit("a", 1);
        assertThat(next(1)).containsExactly("a@n1 out: last⏎");
        one.run("b");
        assertThat(next(2)).containsExactly("b@n1 out: out of b⏎", "b@n1 err: err⏎");
        two.run("c");
        assertThat(next(2)).containsExactly("c@n2 out: out of c⏎", "c@n2 err: err⏎");
    }

    @Test
    void anAgentListensAgainAfterItsConnectionWasLost() throws Exception {
        one.run("a");
        one.disconnect();
        one.connect();
        subscribe(LogSubscriptionOptions.newBuilder());
        assertThat(next(3)).containsExactly("a@n1 out: out of a⏎", "a@n1 err: err⏎", "end");
    }

    @Test
    void whenTheClientLeavesNothingIsReadAnyMore() throws Exception {
        one.run("a");
        subscribe(LogSubscriptionOptions.newBuilder().setFollow(true));
        next(2);
        client.shutdownNow();
        one.machine.awaitVerb("read no more a", 1);
    }
}
