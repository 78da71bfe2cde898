package io.osmia.shell.internal.plugin;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginInstall;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginRefusal;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RemovePluginRequest;
import io.osmia.wire.osmia.RollOutProgress;
import io.osmia.wire.osmia.RollOutRequest;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Orders to nodes about their plugins, by way of the leader. A refusal of the node is thrown as it is by a call to it. */
final class NodeOrders {

    /** Answered from memory; a node that hangs must not keep a list of many from being printed. */
    private static final long LIST_SECONDS = 10;

    private final NodeConnection session;

    NodeOrders(NodeConnection session) {
        this.session = session;
    }

    /** The node's plugins; does not wait. */
    CompletableFuture<List<Plugin>> list(String nodeId) {
        return give(
                stub().withDeadlineAfter(LIST_SECONDS, TimeUnit.SECONDS),
                PluginOrder.newBuilder().setNodeId(nodeId).setList(ListPluginsRequest.getDefaultInstance()))
                .thenApply(report -> answered(report).getList().getPluginsList());
    }

    PluginChange install(String nodeId, PluginInstall install, Path jar) {
        Upload<PluginOrder, PluginReport> call = new Upload<>();
        stub().order(call);
        call.send(PluginOrder.newBuilder()
                .setNodeId(nodeId)
                .setInstall(InstallPluginRequest.newBuilder().setInstall(install))
                .build());
        call.send(jar, chunk -> PluginOrder.newBuilder()
                .setInstall(InstallPluginRequest.newBuilder().setChunk(chunk))
                .build());
        return answered(Upload.join(call.end())).getChange();
    }

    PluginChange rollback(String nodeId, RollbackPluginRequest request) {
        return changed(PluginOrder.newBuilder().setNodeId(nodeId).setRollback(request));
    }

    PluginChange remove(String nodeId, RemovePluginRequest request) {
        return changed(PluginOrder.newBuilder().setNodeId(nodeId).setRemove(request));
    }

    /**
     * Has the leader go over nodes; returns when it has.
     *
     * @param jar what is to be installed, or an empty path
     * @param progress told what came of each node
     */
    void rollOut(PluginRollout rollout, Path jar, Consumer<RollOutProgress> progress) {
        Upload<RollOutRequest, RollOutProgress> call = new Upload<>(progress);
        // It takes as long as its nodes do, and the leader has a bound for each.
        stub().withDeadline(null).rollOut(call);
        call.send(RollOutRequest.newBuilder().setRollout(rollout).build());
        if (!jar.toString().isEmpty()) {
            call.send(jar, chunk -> RollOutRequest.newBuilder().setChunk(chunk).build());
        }
        call.send(RollOutRequest.newBuilder().setBegin(true).build());
        // Whoever interrupts the command wants no further node to be changed. A command that is killed says nothing, and the
        // leader goes on without it.
        Runnable stop = () -> call.endWith(RollOutRequest.newBuilder().setStop(true).build());
        try (AtExit signalled = AtExit.run(stop)) {
            call.await();
        } catch (InterruptedException e) {
            stop.run();
            Thread.currentThread().interrupt();
            throw Failure.refused(
                    "interrupted, the remaining nodes are not changed; 'osmia plugin ls --all' shows what was done");
        }
    }

    static PluginChange made(RollOutProgress progress) {
        if (progress.hasRefusal()) {
            throw refused(progress.getRefusal());
        }
        return progress.getChange();
    }

    private PluginChange changed(PluginOrder.Builder order) {
        return answered(Upload.join(give(stub(), order))).getChange();
    }

    private static CompletableFuture<PluginReport> give(
            NodePluginsGrpc.NodePluginsStub leader, PluginOrder.Builder order) {
        Upload<PluginOrder, PluginReport> call = new Upload<>();
        leader.order(call);
        call.send(order.build());
        return call.end();
    }

    private NodePluginsGrpc.NodePluginsStub stub() {
        return session.nodePlugins();
    }

    private static PluginReport answered(PluginReport report) {
        if (report.hasRefusal()) {
            throw refused(report.getRefusal());
        }
        return report;
    }

    private static StatusRuntimeException refused(PluginRefusal why) {
        return Status.fromCodeValue(why.getCode()).withDescription(why.getReason()).asRuntimeException();
    }
}
