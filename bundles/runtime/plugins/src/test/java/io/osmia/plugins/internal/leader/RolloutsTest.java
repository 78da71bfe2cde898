package io.osmia.plugins.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.plugins.internal.follower.PluginOrders;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.TestJars;
import io.osmia.transport.TransferProgress;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginInstall;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.PluginRules;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import io.osmia.wire.osmia.RemovePluginRequest;
import io.osmia.wire.osmia.RollOutProgress;
import io.osmia.wire.osmia.RollOutRequest;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rollouts: the leader applies a plugin change to one node after another. */
@Timeout(60)
class RolloutsTest {

    private static final int CHUNK = 1 << 19;

    private final DesiredInMemory desired = new DesiredInMemory();
    private final TransferProgress transfers = new TransferProgress(() -> 1, Instant::now);
    private final NodePluginsService leading = new NodePluginsService(
            PluginRules::getDefaultInstance, desired.wishes(), transfers, Duration.ZERO, Duration.ofMillis(300));
    private final List<PluginOrders> nodes = new ArrayList<>();
    /** The orders that nodes received, in order: the node, and the size of the jar or the plugin to remove. */
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    /** By node: the future that the node waits for before it answers. */
    private final Map<String, CompletableFuture<Boolean>> held = new ConcurrentHashMap<>();
    private final Map<String, String> refusals = new ConcurrentHashMap<>();
    /** By node: the digest of the jar that a rollback activates. */
    private final Map<String, String> former = new ConcurrentHashMap<>();
    private InProcessLeader leader;

    @BeforeEach
    void start() throws Exception {
        leader = new InProcessLeader(leading);
        for (String name : List.of("a", "b", "c")) {
            CompletableFuture<Boolean> connected = new CompletableFuture<>();
            PluginOrders orders = new PluginOrders();
            orders.serve(new Receivers(name), (_, _) -> new CompletableFuture<>(), rules -> connected.complete(true));
            orders.up(leader.as(name));
            nodes.add(orders);
            connected.get(10, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void stop() throws Exception {
        nodes.forEach(PluginOrders::stop);
        leading.close();
        leader.close();
    }

    /** A node's fake plugin service. */
    private final class Receivers extends PluginsGrpc.PluginsImplBase {

        private final String node;

        Receivers(String node) {
            this.node = node;
        }

        @Override
        public StreamObserver<InstallPluginRequest> installPlugin(StreamObserver<PluginChange> answer) {
            return new StreamObserver<>() {
                private int size;

                @Override
                public void onNext(InstallPluginRequest part) {
                    size += part.getChunk().size();
                }

                @Override
                public void onError(Throwable gone) {
                    told.add(node + " dropped");
                }

                @Override
                public void onCompleted() {
                    answer(node + " " + size, answer);
                }
            };
        }

        @Override
        public void removePlugin(RemovePluginRequest request, StreamObserver<PluginChange> answer) {
            answer(node + " -" + request.getName(), answer);
        }

        @Override
        public void rollbackPlugin(RollbackPluginRequest request, StreamObserver<PluginChange> answer) {
            answer.onNext(PluginChange.newBuilder().setFormerVersion("3.0.0").setVersion("3.0.0").build());
            answer.onCompleted();
        }

        @Override
        public void listPlugins(ListPluginsRequest request, StreamObserver<ListPluginsResponse> answer) {
            Plugin.Builder plugin = Plugin.newBuilder().setSymbolicName("test.spread").setVersion("3.0.0");
            answer.onNext(ListPluginsResponse.newBuilder()
                    .addPlugins(plugin.setState("refused").setDigest("another"))
                    .addPlugins(plugin.setState("active").setDigest(former.getOrDefault(node, "")))
                    .build());
            answer.onCompleted();
        }

        /** Only node c has the jar that the other nodes ask for. */
        @Override
        public void readPlugin(ReadPluginRequest request, StreamObserver<ReadPluginResponse> answer) {
            if (node.equals("c")) {
                answer.onNext(ReadPluginResponse.newBuilder()
                        .setData(ByteString.copyFromUtf8(request.getDigest()))
                        .setSize(request.getOffset())
                        .build());
                answer.onCompleted();
            } else {
                answer.onError(Status.NOT_FOUND.asException());
            }
        }

        private void answer(String what, StreamObserver<PluginChange> answer) {
            told.add(what);
            held.getOrDefault(node, CompletableFuture.completedFuture(true)).thenRun(() -> {
                @Nullable String why = refusals.get(node);
                if (why == null) {
                    answer.onNext(PluginChange.newBuilder().setName("process").build());
                    answer.onCompleted();
                } else {
                    answer.onError(Status.FAILED_PRECONDITION.withDescription(why).asException());
                }
            });
        }
    }

    /** The client's side of a rollout call. */
    private final class Watched implements StreamObserver<RollOutProgress> {

        final BlockingQueue<String> progress = new LinkedBlockingQueue<>();
        final CompletableFuture<Status> end = new CompletableFuture<>();
        private final ClientCallStreamObserver<RollOutRequest> call;

        Watched(PluginRollout.Builder rollout, byte[]... pieces) {
            call = (ClientCallStreamObserver<RollOutRequest>) NodePluginsGrpc.newStub(leader.way()).rollOut(this);
            call.onNext(RollOutRequest.newBuilder().setRollout(rollout).build());
            for (byte[] piece : pieces) {
                call.onNext(RollOutRequest.newBuilder().setChunk(ByteString.copyFrom(piece)).build());
            }
            call.onNext(RollOutRequest.newBuilder().setBegin(true).build());
        }

        void stop() {
            call.onNext(RollOutRequest.newBuilder().setStop(true).build());
            call.onCompleted();
        }

        Status end() throws Exception {
            return end.get(20, TimeUnit.SECONDS);
        }

        void goAway() {
            call.cancel("killed", null);
        }

        @Override
        public void onNext(RollOutProgress one) {
            progress.add(one.getNodeId() + " "
                    + (one.hasRefusal() ? one.getRefusal().getReason() : one.getChange().getName()));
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

    private static PluginRollout.Builder to(String... nodes) {
        return PluginRollout.newBuilder().addAllNodeIds(List.of(nodes)).setSymbolicName("test.process");
    }

    private static PluginRollout.Builder removal(String... nodes) {
        return to(nodes).setRemove(RemovePluginRequest.newBuilder().setName("process"));
    }

    private String nextTold() throws InterruptedException {
        return String.valueOf(told.poll(10, TimeUnit.SECONDS));
    }

    private CompletableFuture<Boolean> hold(String node) {
        CompletableFuture<Boolean> until = new CompletableFuture<>();
        held.put(node, until);
        return until;
    }

    @Test
    void theWholeJarGoesFromNodeToNodeAndTheCallerHearsOfEach() throws Exception {
        Watched watched = new Watched(
                to("b", "a", "c").setInstall(PluginInstall.getDefaultInstance()), new byte[CHUNK], new byte[CHUNK],
                new byte[CHUNK]);
        assertThat(watched.end()).isEqualTo(Status.OK);
        int size = 3 * CHUNK;
        assertThat(told).containsExactly("b " + size, "a " + size, "c " + size);
        assertThat(watched.progress).containsExactly("b process", "a process", "c process");
        assertThat(transfers.list()).isEmpty();
    }

    @Test
    void theFirstRefusalEndsItUnlessItIsToCarryOn() throws Exception {
        refusals.put("a", "it does not fit");
        Watched stops = new Watched(removal("a", "b"));
        assertThat(stops.end()).isEqualTo(Status.OK);
        assertThat(stops.progress).containsExactly("a it does not fit");
        Watched carriesOn = new Watched(removal("a", "away", "b").setCarryOn(true));
        assertThat(carriesOn.end()).isEqualTo(Status.OK);
        assertThat(carriesOn.progress).hasSize(3).last().isEqualTo("b process");
        assertThat(told).containsExactly("a -process", "a -process", "b -process");
    }

    @Test
    void itGoesOnWithoutItsCaller() throws Exception {
        CompletableFuture<Boolean> first = hold("a");
        Watched watched = new Watched(removal("a", "b", "c"));
        assertThat(nextTold()).isEqualTo("a -process");
        watched.goAway();
        watched.end();
        first.complete(true);
        assertThat(nextTold()).isEqualTo("b -process");
        assertThat(nextTold()).isEqualTo("c -process");
    }

    @Test
    void aCallerThatStopsItSparesTheRemainingNodes() throws Exception {
        CompletableFuture<Boolean> first = hold("a");
        Watched watched = new Watched(removal("a", "b"));
        assertThat(nextTold()).isEqualTo("a -process");
        watched.stop();
        Awaitility.await("the leader has heard of it")
                .until(() -> new Watched(removal("a")).end().toString().contains("ending, as its caller stopped it"));
        first.complete(true);
        assertThat(watched.end()).isEqualTo(Status.OK);
        assertThat(watched.progress).containsExactly("a process");
        assertThat(told).isEmpty();
    }

    @Test
    void twoOfOnePluginDoNotGoOverTheSameNodeAtOnce() throws Exception {
        CompletableFuture<Boolean> first = hold("a");
        Watched watched = new Watched(removal("a", "b"));
        assertThat(nextTold()).isEqualTo("a -process");
        Status refusal = new Watched(removal("b", "c")).end();
        assertThat(refusal.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(refusal.getDescription())
                .startsWith("there is another rollout of test.process, done on 0 of 2 nodes; ");
        assertThat(new Watched(removal("c")).end()).as("another node").isEqualTo(Status.OK);
        assertThat(new Watched(removal("b").setSymbolicName("test.other")).end()).as("another plugin")
                .isEqualTo(Status.OK);
        first.complete(true);
        assertThat(watched.end()).isEqualTo(Status.OK);
        assertThat(new Watched(removal("b")).end()).as("later").isEqualTo(Status.OK);
    }

    @Test
    void twoOfOnePluginDoNotTellTheWholeClusterAtOnce() throws Exception {
        CompletableFuture<Boolean> first = hold("a");
        Watched watched = new Watched(removal("a").setWholeCluster(true));
        assertThat(nextTold()).isEqualTo("a -process");
        assertThat(new Watched(removal().setWholeCluster(true)).end().getDescription())
                .startsWith("there is another rollout of test.process");
        first.complete(true);
        assertThat(watched.end()).isEqualTo(Status.OK);
    }

    @Test
    void twoJarsOfOnePluginAreOfOnePlugin() throws Exception {
        CompletableFuture<Boolean> first = hold("a");
        Watched watched = new Watched(
                to("a").setInstall(PluginInstall.getDefaultInstance()), TestJars.jar("1.0.0"));
        assertThat(nextTold()).startsWith("a ");
        PluginRollout.Builder other = to("a").setInstall(PluginInstall.newBuilder().setUpdate(true));
        assertThat(new Watched(other, TestJars.jar("2.0.0")).end().getDescription())
                .contains("rollout of test.spread");
        first.complete(true);
        assertThat(watched.end()).isEqualTo(Status.OK);
    }

    @Test
    void itEndsWithTheLeadership() throws Exception {
        hold("b");
        Watched watched = new Watched(removal("a", "b", "c").setCarryOn(true));
        assertThat(nextTold()).isEqualTo("a -process");
        assertThat(nextTold()).isEqualTo("b -process");
        leading.close();
        assertThat(watched.end().toString()).contains("UNAVAILABLE", "this manager is no longer the leader");
        assertThat(watched.progress).hasSize(2).first().isEqualTo("a process");
        assertThat(watched.progress).last().asString().startsWith("b this manager is no longer the leader");
        assertThat(told).isEmpty();
    }

    @Test
    void aChangeOfAllNodesIsRememberedUnlessANodeStopsIt() throws Exception {
        PluginRollout.Builder all = to("a", "b", "c").setInstall(PluginInstall.getDefaultInstance());
        new Watched(all, TestJars.jar("1.0.0")).end();
        assertThat(desired.list()).as("not of the whole cluster").isEmpty();
        refusals.put("b", "it does not fit");
        new Watched(all.setWholeCluster(true), TestJars.jar("1.0.0")).end();
        assertThat(desired.list()).as("stopped").isEmpty();
        new Watched(all.setCarryOn(true), TestJars.jar("1.0.0")).end();
        assertThat(desired.list()).extracting(DesiredPlugin::getVersion).containsExactly("1.0.0");
        PluginRollout.Builder none = to().setWholeCluster(true).setInstall(PluginInstall.getDefaultInstance());
        assertThat(new Watched(none, TestJars.jar("2.0.0")).end()).isEqualTo(Status.OK);
        assertThat(desired.list()).extracting(DesiredPlugin::getVersion).containsExactly("2.0.0");
    }

    @Test
    void aRollbackOfAllNodesIsRememberedByTheirJarAndNotByItsVersion() throws Exception {
        byte[] first = TestJars.jar("3.0.0");
        byte[] rebuilt = TestJars.jar("3.0.0", Map.of("Built", "again"));
        PluginRollout.Builder all = to("a", "b").setSymbolicName("test.spread").setWholeCluster(true);
        for (byte[] jar : List.of(first, rebuilt)) {
            new Watched(all.setInstall(PluginInstall.getDefaultInstance()), jar).end();
        }
        assertThat(desired.list()).extracting(DesiredPlugin::getDigest).containsExactly(JarReader.sha256(rebuilt));
        former.putAll(Map.of("a", JarReader.sha256(first), "b", JarReader.sha256(first)));
        new Watched(all.setRollback(RollbackPluginRequest.newBuilder().setName("spread"))).end();
        assertThat(desired.list()).extracting(DesiredPlugin::getWish).containsExactly(Wish.INSTALLED);
        assertThat(desired.list()).extracting(DesiredPlugin::getDigest).containsExactly(JarReader.sha256(first));
    }

    @Test
    void aNodeReadsAJarThatAnyOtherOneHas() {
        ReadPluginResponse piece = NodePluginsGrpc.newBlockingStub(leader.as("a"))
                .readPlugin(ReadPluginRequest.newBuilder().setDigest("digest").setOffset(7).build());
        assertThat(piece.getData().toStringUtf8()).isEqualTo("digest");
        assertThat(piece.getSize()).isEqualTo(7);
        nodes.getLast().stop();
        // The node's call ends on another thread, and it answers until then.
        Awaitility.await().untilAsserted(() -> assertThatThrownBy(() -> NodePluginsGrpc.newBlockingStub(leader.as("a"))
                .readPlugin(ReadPluginRequest.getDefaultInstance())).hasMessageContaining("no node has it any more"));
    }

    @Test
    void whatMakesNoSenseIsRefused() throws Exception {
        assertThat(new Watched(to("a")).end().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(new Watched(removal()).end().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    }
}
