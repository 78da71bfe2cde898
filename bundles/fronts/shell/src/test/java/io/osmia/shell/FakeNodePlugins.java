package io.osmia.shell;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginRefusal;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RollOutProgress;
import io.osmia.wire.osmia.RollOutRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** A fake of the leader's NodePlugins service, for nodes with one plugin each. */
final class FakeNodePlugins extends NodePluginsGrpc.NodePluginsImplBase {

    /** The plugin of each node, by node id; a node without an entry is unreachable. */
    final Map<String, Plugin> plugins = new ConcurrentHashMap<>();
    /** By node: the reason with which the node refuses every change. */
    final Map<String, String> refusals = new ConcurrentHashMap<>();
    /** The changes that nodes were asked for, each with the number of bytes sent. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    /** The number of nodes after which the leader loses its leadership during a rollout. */
    volatile int leadsFor = Integer.MAX_VALUE;
    /** If not empty, the reason with which the leader refuses to start a rollout. */
    volatile String busy = "";
    /** Whether a rollout continues until it is stopped. */
    volatile boolean takesLong;
    final CountDownLatch begun = new CountDownLatch(1);
    final CountDownLatch stopped = new CountDownLatch(1);
    final List<PluginRollout> rollouts = new CopyOnWriteArrayList<>();

    @Override
    public StreamObserver<RollOutRequest> rollOut(StreamObserver<RollOutProgress> watcher) {
        return new StreamObserver<>() {
            private final List<RollOutRequest> parts = new ArrayList<>();

            @Override
            public void onNext(RollOutRequest part) {
                parts.add(part);
                if (part.getStop()) {
                    stopped.countDown();
                    watcher.onCompleted();
                } else if (part.getBegin()) {
                    begin();
                }
            }

            @Override
            public void onError(Throwable cause) {
                throw new AssertionError(cause);
            }

            @Override
            public void onCompleted() {}

            private void begin() {
                begun.countDown();
                if (takesLong) {
                    return;
                }
                if (busy.isEmpty()) {
                    goOver(parts, watcher);
                } else {
                    watcher.onError(Status.FAILED_PRECONDITION.withDescription(busy).asException());
                }
            }
        };
    }

    private void goOver(List<RollOutRequest> parts, StreamObserver<RollOutProgress> watcher) {
        PluginRollout rollout = parts.getFirst().getRollout();
        rollouts.add(rollout);
        int begun = 0;
        for (String node : rollout.getNodeIdsList()) {
            if (begun++ == leadsFor) {
                watcher.onError(Status.UNAVAILABLE.withDescription("it does not lead any more").asException());
                return;
            }
            PluginReport report = report(node, parts.stream().map(part -> order(rollout, part)).toList());
            RollOutProgress.Builder progress = RollOutProgress.newBuilder().setNodeId(node);
            watcher.onNext(report.hasRefusal()
                    ? progress.setRefusal(report.getRefusal()).build()
                    : progress.setChange(report.getChange()).build());
            if (report.hasRefusal() && !rollout.getCarryOn()) {
                break;
            }
        }
        watcher.onCompleted();
    }

    private static PluginOrder order(PluginRollout rollout, RollOutRequest part) {
        return switch (rollout.getChangeCase()) {
            case ROLLBACK -> PluginOrder.newBuilder().setRollback(rollout.getRollback()).build();
            case REMOVE -> PluginOrder.newBuilder().setRemove(rollout.getRemove()).build();
            default -> PluginOrder.newBuilder()
                    .setInstall(InstallPluginRequest.newBuilder()
                            .setInstall(rollout.getInstall())
                            .setChunk(part.getChunk()))
                    .build();
        };
    }

    @Override
    public StreamObserver<PluginOrder> order(StreamObserver<PluginReport> giver) {
        return new StreamObserver<>() {
            private final List<PluginOrder> parts = new ArrayList<>();

            @Override
            public void onNext(PluginOrder part) {
                parts.add(part);
            }

            @Override
            public void onError(Throwable cause) {
                throw new AssertionError(cause);
            }

            @Override
            public void onCompleted() {
                String node = parts.getFirst().getNodeId();
                if (plugins.containsKey(node)) {
                    giver.onNext(report(node, parts));
                    giver.onCompleted();
                } else {
                    giver.onError(Status.FAILED_PRECONDITION
                            .withDescription("node " + node + " is unreachable")
                            .asException());
                }
            }
        };
    }

    private PluginReport report(String node, List<PluginOrder> parts) {
        PluginOrder order = parts.getFirst();
        Plugin here = plugins.get(node);
        if (order.hasList()) {
            return PluginReport.newBuilder()
                    .setList(ListPluginsResponse.newBuilder().addPlugins(here))
                    .build();
        }
        int bytes = parts.stream().mapToInt(part -> part.getInstall().getChunk().size()).sum();
        boolean dryRun = order.getInstall().getInstall().getDryRun() || order.getRollback().getDryRun();
        asked.add(node + " " + order.getOrderCase() + (dryRun ? " dry" : "") + (bytes > 0 ? " " + bytes : ""));
        if (refusals.containsKey(node)) {
            return PluginReport.newBuilder()
                    .setRefusal(PluginRefusal.newBuilder()
                            .setCode(Status.Code.FAILED_PRECONDITION.value())
                            .setReason(refusals.get(node)))
                    .build();
        }
        return PluginReport.newBuilder()
                .setChange(PluginChange.newBuilder()
                        .setName(here.getName())
                        .setKind("executor")
                        .setFormerVersion(here.getVersion())
                        .setVersion(order.hasRemove() ? "" : "2.0.0")
                        .setDryRun(dryRun))
                .build();
    }
}
