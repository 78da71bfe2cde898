package io.osmia.plugins.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.plugins.internal.follower.PluginOrders;
import io.osmia.transport.TransferProgress;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginInstall;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRules;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plugin orders, from a client through the leader to a node and back. */
@Timeout(60)
class NodePluginsServiceTest {

    private static final int CHUNK = 1 << 16;

    private final AtomicBoolean signed = new AtomicBoolean();
    private final NodePluginsService leading = new NodePluginsService(
            () -> PluginRules.newBuilder().setSigned(signed.get()).build(), new DesiredInMemory().wishes(),
            new TransferProgress(() -> 1, Instant::now),
            Duration.ZERO, Duration.ofMillis(300));
    private final NodeHands receivers = new NodeHands();
    private final PluginOrders orders = new PluginOrders();
    private InProcessLeader leader;

    @BeforeEach
    void start() throws Exception {
        leader = new InProcessLeader(leading);
        orders.up(leader.as("worker"));
        orders.serve(receivers, (_, _) -> new CompletableFuture<>(), rules -> receivers.rules.add(rules.getSigned()));
        assertThat(receivers.rules.poll(10, TimeUnit.SECONDS)).as("it has called").isFalse();
    }

    @AfterEach
    void stop() throws Exception {
        orders.stop();
        leading.close();
        leader.close();
    }

    /** A node's plugin service that only records its requests. */
    private static final class NodeHands extends PluginsGrpc.PluginsImplBase {

        final BlockingQueue<Boolean> rules = new LinkedBlockingQueue<>();
        final BlockingQueue<String> dropped = new LinkedBlockingQueue<>();
        final BlockingQueue<RollbackPluginRequest> rollbacks = new LinkedBlockingQueue<>();
        final AtomicInteger bytes = new AtomicInteger();
        /** If set, the node accepts no more data until this future completes. */
        volatile @Nullable CompletableFuture<Boolean> slow;
        volatile @Nullable Status refusal;
        volatile boolean refusesAtOnce;
        final AtomicInteger uploads = new AtomicInteger();

        @Override
        public void listPlugins(ListPluginsRequest request, StreamObserver<ListPluginsResponse> answer) {
            answer.onNext(ListPluginsResponse.newBuilder()
                    .addPlugins(Plugin.newBuilder().setName("process"))
                    .build());
            answer.onCompleted();
        }

        @Override
        public void rollbackPlugin(RollbackPluginRequest request, StreamObserver<PluginChange> answer) {
            rollbacks.add(request); // never answers
        }

        @Override
        public StreamObserver<InstallPluginRequest> installPlugin(StreamObserver<PluginChange> answer) {
            uploads.incrementAndGet();
            if (refusesAtOnce) {
                answer.onError(Status.UNAVAILABLE.withDescription("no room for it").asException());
            }
            return new StreamObserver<>() {
                private PluginInstall install = PluginInstall.getDefaultInstance();

                @Override
                public void onNext(InstallPluginRequest part) {
                    if (part.hasInstall()) {
                        install = part.getInstall();
                    }
                    bytes.addAndGet(part.getChunk().size());
                    CompletableFuture<Boolean> wait = slow;
                    if (wait != null) {
                        wait.join();
                    }
                }

                @Override
                public void onError(Throwable gone) {
                    dropped.add(Status.fromThrowable(gone).toString());
                }

                @Override
                public void onCompleted() {
                    Status why = refusal;
                    if (why != null) {
                        answer.onError(why.asException());
                        return;
                    }
                    answer.onNext(PluginChange.newBuilder()
                            .setName("process")
                            .setDryRun(install.getDryRun())
                            .setWorkloads(bytes.get())
                            .build());
                    answer.onCompleted();
                }
            };
        }
    }

    /** The client's side of a pending plugin order. */
    private final class Given implements StreamObserver<PluginReport> {

        final CompletableFuture<PluginReport> answer = new CompletableFuture<>();
        final StreamObserver<PluginOrder> order;

        Given() {
            this(leader.way());
        }

        Given(Channel channel) {
            order = NodePluginsGrpc.newStub(channel).order(this);
        }

        Given say(PluginOrder.Builder part) {
            order.onNext(part.build());
            return this;
        }

        PluginReport end() throws Exception {
            order.onCompleted();
            return answer.get(10, TimeUnit.SECONDS);
        }

        @Override
        public void onNext(PluginReport report) {
            answer.complete(report);
        }

        @Override
        public void onError(Throwable cause) {
            answer.completeExceptionally(cause);
        }

        @Override
        public void onCompleted() {}
    }

    private static PluginOrder.Builder to(String node) {
        return PluginOrder.newBuilder().setNodeId(node);
    }

    private static PluginOrder.Builder list(String node) {
        return to(node).setList(ListPluginsRequest.getDefaultInstance());
    }

    private static PluginOrder.Builder install() {
        return to("worker").setInstall(InstallPluginRequest.newBuilder()
                .setInstall(PluginInstall.newBuilder().setDryRun(true)));
    }

    private static PluginOrder.Builder chunk() {
        return PluginOrder.newBuilder()
                .setInstall(InstallPluginRequest.newBuilder().setChunk(ByteString.copyFrom(new byte[CHUNK])));
    }

    @Test
    void aNodeDoesWhatItIsToldAndItsAnswerComesBack() throws Exception {
        PluginReport listed = new Given().say(list("worker")).end();
        assertThat(listed.getList().getPlugins(0).getName()).isEqualTo("process");
        assertThat(listed.getId()).isZero();
        Given jar = new Given().say(install());
        for (int at = 0; at < 50; at++) {
            jar.say(chunk());
        }
        PluginChange change = jar.end().getChange();
        assertThat(change.getWorkloads()).isEqualTo(50 * CHUNK);
        assertThat(change.getDryRun()).isTrue();
    }

    @Test
    void whatTheNodeRefusesIsRefusedWithItsWords() throws Exception {
        receivers.refusal = Status.FAILED_PRECONDITION.withDescription("it does not start");
        PluginReport report = new Given().say(install()).say(chunk()).end();
        assertThat(report.getRefusal().getReason()).isEqualTo("it does not start");
        assertThat(report.getRefusal().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION.value());
    }

    @Test
    void aNodeMayRefuseBeforeAllOfItHasCome() throws Exception {
        receivers.refusesAtOnce = true;
        Given given = new Given().say(install());
        assertThat(given.answer.get(10, TimeUnit.SECONDS).getRefusal().getReason()).isEqualTo("no room for it");
        assertThat(new Given().say(list("worker")).end().hasList()).isTrue();
        assertThat(receivers.uploads.get()).isEqualTo(1);
    }

    @Test
    void aViewerMayOnlyList() throws Exception {
        Channel viewer = leader.as(InProcessLeader.VIEWER);
        assertThat(new Given(viewer).say(list("worker")).end().hasList()).isTrue();
        assertThatThrownBy(() -> new Given(viewer).say(install()).end()).hasMessageContaining("PERMISSION_DENIED");
        assertThat(receivers.uploads.get()).isZero();
    }

    @Test
    void aNodeThatIsAwayIsNamed() {
        assertThatThrownBy(() -> new Given().say(list("elsewhere")).end())
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("FAILED_PRECONDITION: node elsewhere is unreachable");
    }

    @Test
    void aNodeThatGoesAwayMeanwhileIsNamed() throws Exception {
        Given given = new Given().say(to("worker").setRollback(RollbackPluginRequest.getDefaultInstance()));
        given.order.onCompleted();
        assertThat(receivers.rollbacks.poll(10, TimeUnit.SECONDS)).as("the order").isNotNull();
        orders.serveNoMore();
        assertThatThrownBy(() -> given.answer.get(10, TimeUnit.SECONDS))
                .hasMessageContaining("ABORTED: node worker disconnected before it reported the result");
    }

    @Test
    void aNodeComesBackOnANewConnection() throws Exception {
        Channel again = leader.as("worker");
        orders.up(again);
        assertThat(receivers.rules.poll(10, TimeUnit.SECONDS)).isFalse();
        assertThat(new Given().say(list("worker")).end().hasList()).isTrue();
        orders.down(again);
        assertThatThrownBy(() -> {
            while (true) {
                new Given().say(list("worker")).end();
            }
        }).hasMessageContaining("node worker");
    }

    @Test
    void whatIsLeftHalfSaidIsDropped() throws Exception {
        Given given = new Given().say(install()).say(chunk());
        org.awaitility.Awaitility.await().until(() -> receivers.bytes.get() == CHUNK);
        given.order.onError(Status.CANCELLED.asException());
        assertThat(receivers.dropped.poll(10, TimeUnit.SECONDS)).contains("the order was dropped");
    }

    @Test
    void nothingPilesUpAtTheLeaderWhenTheNodeIsSlow() throws Exception {
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        receivers.slow = taken;
        Given given = new Given().say(install());
        io.grpc.stub.ClientCallStreamObserver<PluginOrder> order =
                (io.grpc.stub.ClientCallStreamObserver<PluginOrder>) given.order;
        int sent = 0;
        long end = System.nanoTime() + Duration.ofMillis(500).toNanos();
        while (System.nanoTime() < end) {
            if (order.isReady()) {
                given.say(chunk());
                sent++;
            } else {
                Thread.onSpinWait();
            }
        }
        assertThat(sent).as("pieces that were taken from the giver").isLessThan(10);
        taken.complete(true);
        assertThat(given.end().getChange().getWorkloads()).isEqualTo(sent * CHUNK);
    }

    @Test
    void nodesHearWhatTheClusterDemandsWhenItChangesAndBeforeAnOrder() throws Exception {
        leading.tellRules();
        signed.set(true);
        leading.tellRules();
        assertThat(receivers.rules.poll(10, TimeUnit.SECONDS)).isTrue();
        signed.set(false);
        new Given().say(list("worker")).end();
        assertThat(List.copyOf(receivers.rules)).containsExactly(false);
    }

    @Test
    void ordersOfALeaderThatStepsDownFail() throws Exception {
        Given given = new Given().say(to("worker").setRollback(RollbackPluginRequest.getDefaultInstance()));
        given.order.onCompleted();
        assertThat(receivers.rollbacks.poll(10, TimeUnit.SECONDS)).as("the order").isNotNull();
        leading.close();
        assertThatThrownBy(() -> given.answer.get(10, TimeUnit.SECONDS))
                .hasMessageContaining("UNAVAILABLE: this manager is no longer the leader");
    }

    @Test
    void ordersToALeaderThatHasSteppedDownSayIt() {
        leading.close();
        assertThatThrownBy(() -> new Given().say(list("worker")).end())
                .hasMessageContaining("UNAVAILABLE: this manager is no longer the leader");
    }
}
