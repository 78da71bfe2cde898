package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Channel;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListNodesResponse;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.ListTasksResponse;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The threads and the order of the callbacks of unary calls, all on one connection. */
class CallThreadsTest {

    @TempDir
    Path state;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private ListenerFixture node;
    private Channel channel;

    private final class Control extends ControlGrpc.ControlImplBase {

        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesResponse> answer) {
            ((ServerCallStreamObserver<?>) answer).setOnCancelHandler(() -> events.add("cancelled"));
            events.add("blocked");
            release.join();
            events.add("released");
        }

        @Override
        public void listTasks(ListTasksRequest request, StreamObserver<ListTasksResponse> answer) {
            throw new StackOverflowError("of the test");
        }
    }

    private final class Dispatcher extends DispatcherGrpc.DispatcherImplBase {

        @Override
        public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> answer) {
            events.add(Thread.currentThread().getName());
            answer.onNext(HeartbeatResponse.getDefaultInstance());
            answer.onCompleted();
        }
    }

    @BeforeEach
    void start() throws Exception {
        node = new ListenerFixture(state).start();
        node.offer(new Control());
        node.offer(new Dispatcher());
        channel = node.plain("localhost");
    }

    @AfterEach
    void stop() throws Exception {
        release.complete(null);
        node.close();
    }

    @Test
    void aBlockedHandlerDelaysNoHeartbeatAndGetsItsCancellationAfterwards() throws Exception {
        ListenableFuture<ListNodesResponse> blocked =
                ControlGrpc.newFutureStub(channel).listNodes(ListNodesRequest.getDefaultInstance());
        assertThat(events.take()).isEqualTo("blocked");
        blocked.cancel(true);

        DispatcherGrpc.newBlockingStub(channel).heartbeat(HeartbeatRequest.getDefaultInstance());
        assertThat(events.take()).startsWith("osmia-grpc-io");

        release.complete(null);
        assertThat(events.take()).isEqualTo("released");
        assertThat(events.take()).isEqualTo("cancelled");
    }

    @Test
    void anErrorOfAHandlerEndsItsCall() {
        assertThatThrownBy(() -> ControlGrpc.newBlockingStub(channel).listTasks(ListTasksRequest.getDefaultInstance()))
                .hasMessage("UNKNOWN: Application error processing RPC");
    }
}
