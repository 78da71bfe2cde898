package io.osmia.shell.internal.plugin;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.JarUpload;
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

/** Sends plugin orders to nodes through the leader. A node's refusal is thrown as if the node had been called directly. */
final class NodeOrders {

    /** Short, because nodes answer from memory, and one node that hangs must not delay the list of all. */
    private static final long LIST_SECONDS = 10;

    private final NodeConnection session;

    NodeOrders(NodeConnection session) {
        this.session = session;
    }

    /** Requests the node's plugins, without waiting for the answer. */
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
        call.send(session, jar, 0, chunk -> PluginOrder.newBuilder()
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
     * Has the leader change the nodes one after another, and returns when it has finished.
     *
     * @param jar the jar to install, or an empty path
     * @param progress receives the result of each node
     */
    void rollOut(PluginRollout rollout, Path jar, Consumer<RollOutProgress> progress) {
        if (jar.toString().isEmpty()) {
            rollOut(rollout, jar, JarUpload.getDefaultInstance(), progress);
            return;
        }
        Upload.resuming(jar, upload -> {
            rollOut(rollout, jar, upload, progress);
            return true;
        }, question -> NodePluginsGrpc.newBlockingStub(session.client().channel())
                .withDeadlineAfter(LIST_SECONDS, TimeUnit.SECONDS).getUpload(question));
    }

    private void rollOut(PluginRollout rollout, Path jar, JarUpload upload, Consumer<RollOutProgress> progress) {
        Upload<RollOutRequest, RollOutProgress> call = new Upload<>(progress);
        // No deadline: the duration depends on the number of nodes, and the leader has a timeout for each.
        stub().withDeadline(null).rollOut(call);
        call.send(RollOutRequest.newBuilder().setRollout(rollout).setUpload(upload).build());
        if (!jar.toString().isEmpty()) {
            call.send(session, jar, upload.getOffset(), chunk -> RollOutRequest.newBuilder().setChunk(chunk).build());
        }
        call.send(RollOutRequest.newBuilder().setBegin(true).build());
        // An interrupt or a signal stops the rollout before the next node. If the command is killed, the leader goes on.
        Runnable stop = () -> call.endWith(RollOutRequest.newBuilder().setStop(true).build());
        try (ShutdownHook signalled = ShutdownHook.run(stop)) {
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
