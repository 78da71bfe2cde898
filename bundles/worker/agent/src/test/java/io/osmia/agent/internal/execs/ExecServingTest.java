package io.osmia.agent.internal.execs;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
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
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.task.FakeMachine;
import io.osmia.agent.internal.task.Reports;
import io.osmia.agent.internal.task.Tasks;
import io.osmia.agent.internal.task.Worker;
import io.osmia.dispatcher.internal.execs.TaskExecsService;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.templates.TaskData;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.TerminalSize;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Exec of real programs, from a client through the leader to the node and back. */
@Timeout(60)
class ExecServingTest {

    private static final long TERM = 1;
    private static final int PIECE = 1 << 16;

    @TempDir
    private Path directory;

    private final LocalStore store = new LocalStore(Instant::now);
    private final AtomicInteger ids = new AtomicInteger();
    private final String name = "programs-test-" + System.nanoTime();
    private final TaskExecsService leader =
            new TaskExecsService(() -> TERM, store, () -> "c" + ids.incrementAndGet());
    private final FakeMachine machine = new FakeMachine();
    private final LocalPrograms executor = new LocalPrograms(machine);
    private final ExecutorRegistry executors = new ExecutorRegistry();
    private Server server;
    private ManagedChannel way;
    private Worker worker;
    private SessionCall programs;

    private static final class CallerIsTheNode implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Caller caller = new Caller("n1", "swarm-worker", "cluster", "127.0.0.1:5", false);
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
        }
    }

    private static final class Nobody implements Reports {
        @Override
        public void report(String taskId, TaskStatus status) {}

        @Override
        public void forget(String taskId) {}
    }

    @BeforeEach
    void begin() throws Exception {
        server = InProcessServerBuilder.forName(name)
                .addService(ServerInterceptors.intercept(leader.bindService(), new CallerIsTheNode()))
                .build()
                .start();
        way = InProcessChannelBuilder.forName(name).build();
        executors.add(executor);
        worker = new Worker(
                new TaskData.Node("n1", "", "", ""), Journals.in(directory), new TaskHost(executors), new Nobody(),
                () -> Instant.EPOCH, Duration.ofMillis(20));
        worker.start();
        worker.update(Tasks.assigned("t1"));
        machine.awaitVerb("await t1", 1);
        for (String node : List.of("n1", "stock")) {
            store.update(TERM, tx -> tx.create(Table.NODES, Node.newBuilder().setId(node)
                    .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY)).build()));
        }
        task("t1", "n1", TaskState.RUNNING);
        programs = ExecServing.of(worker, executors);
        programs.up(way);
        Awaitility.await("the node has called").until(() -> new Ran("t1", "true").code() == 0);
    }

    private void task(String id, String node, TaskState state) {
        store.update(TERM, tx -> tx.create(Table.TASKS, Tasks.task(id, TaskState.RUNNING).toBuilder()
                .setNodeId(node)
                .setStatus(TaskStatus.newBuilder().setState(state))
                .build()));
    }

    @AfterEach
    void end() throws Exception {
        programs.close();
        worker.close();
        way.shutdownNow();
        server.shutdownNow();
        server.awaitTermination(5, TimeUnit.SECONDS);
        store.close();
    }

    /** The client's side of one exec call. */
    private final class Ran implements StreamObserver<ExecOutput> {

        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        private final CompletableFuture<Integer> exit = new CompletableFuture<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();
        private final ClientCallStreamObserver<ExecInput> call;

        Ran(String task, String... command) {
            this(ExecStart.newBuilder().setTaskId(task).addAllCommand(List.of(command)));
        }

        Ran(ExecStart.Builder start) {
            call = (ClientCallStreamObserver<ExecInput>) TaskExecsGrpc.newStub(way).exec(this);
            call.onNext(ExecInput.newBuilder().setStart(start).build());
        }

        int code() throws Exception {
            return end.get(20, TimeUnit.SECONDS).isOk() ? exit.get() : -1;
        }

        String refusal() throws Exception {
            return String.valueOf(end.get(20, TimeUnit.SECONDS));
        }

        @Override
        public void onNext(ExecOutput output) {
            out.writeBytes(output.getStdout().toByteArray());
            err.writeBytes(output.getStderr().toByteArray());
            if (output.hasExitCode()) {
                exit.complete(output.getExitCode());
            }
        }

        @Override
        public void onError(Throwable cause) {
            end.complete(Status.fromThrowable(cause));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }

    @Test
    void outputAndExitCodeComeBack() throws Exception {
        Ran ran = new Ran("t1", "sh", "-c", "echo out; echo err >&2; exit 42");
        assertThat(ran.code()).isEqualTo(42);
        assertThat(ran.out).hasToString("out\n");
        assertThat(ran.err).hasToString("err\n");
    }

    @Test
    void whatIsPassedInComesOutWhole() throws Exception {
        Ran ran = new Ran("t1", "cat");
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (int at = 0; at < 100; at++) {
            byte[] piece = new byte[PIECE];
            Arrays.fill(piece, (byte) at);
            sent.writeBytes(piece);
            ran.call.onNext(ExecInput.newBuilder().setStdin(ByteString.copyFrom(piece)).build());
        }
        ran.call.onCompleted();
        assertThat(ran.code()).isZero();
        assertThat(ran.out.toByteArray()).hasSize(sent.size()).isEqualTo(sent.toByteArray());
    }

    @Test
    void inputComesAlsoAfterASizeThatCannotBeSet() throws Exception {
        Ran ran = new Ran("t1", "cat");
        ran.call.onNext(ExecInput.newBuilder().setSize(TerminalSize.newBuilder().setColumns(80).setRows(24)).build());
        ran.call.onNext(ExecInput.newBuilder().setStdin(ByteString.copyFromUtf8("typed")).build());
        ran.call.onCompleted();
        assertThat(ran.code()).isZero();
        assertThat(ran.out).hasToString("typed");
    }

    @Test
    void aProgramThatLeavesSomethingRunningEnds() throws Exception {
        Ran ran = new Ran("t1", "sh", "-c", "sleep 120 & echo $! >&2; echo done");
        assertThat(ran.code()).isZero();
        assertThat(ran.out).hasToString("done\n");
        // Ends the blocked reads of its pipes: after a signal they would restart on the descriptors of a later test.
        ProcessHandle.of(Long.parseLong(ran.err.toString(StandardCharsets.UTF_8).strip())).orElseThrow().destroy();
    }

    @Test
    void aProgramEndsWithItsCall() throws Exception {
        Ran ran = new Ran("t1", "sleep", "1000");
        Awaitility.await("it runs").until(() -> executor.started.getLast().info().commandLine().orElse("")
                .endsWith("sleep 1000"));
        ran.call.cancel("interrupted", null);
        assertThat(executor.started.getLast().waitFor(10, TimeUnit.SECONDS)).isTrue();
        Ran another = new Ran("t1", "sleep", "1000");
        Awaitility.await("it runs").until(() -> executor.started.getLast().isAlive());
        leader.stop();
        assertThat(another.refusal()).contains("UNAVAILABLE", "this manager is no longer the leader");
        assertThat(executor.started.getLast().waitFor(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void whatCannotRunIsRefusedWithTheReason() throws Exception {
        assertThat(new Ran("t1", "no-such-program").refusal()).contains("FAILED_PRECONDITION", "no-such-program");
        assertThat(new Ran(ExecStart.newBuilder().setTaskId("t1").addCommand("sh").setTty(true)).refusal())
                .contains("there is no terminal");
        assertThat(new Ran("t0", "true").refusal()).contains("NOT_FOUND", "task t0 not found");
        task("t2", "n1", TaskState.COMPLETE);
        assertThat(new Ran("t2", "true").refusal()).contains("task t2 is COMPLETE");
        task("t3", "stock", TaskState.RUNNING);
        assertThat(new Ran("t3", "true").refusal()).contains("does not run Osmia");
    }
}
