package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.transport.JarSender;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.JarUpload;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginInstall;
import io.osmia.wire.osmia.PluginRollout;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Sends a jar to the node, or to several. */
abstract class PluginUpload extends SessionCommand {

    @Parameters(paramLabel = "JAR", description = "File of the plugin.")
    private Path jar = Path.of("");

    @Mixin
    private final RolloutOptions rollout = new RolloutOptions();

    private final boolean update;

    PluginUpload(NodeConnection session, boolean update) {
        super(session);
        this.update = update;
    }

    @Override
    protected final void run() {
        send();
        rollout.trial.failIfRefused(!update);
    }

    private void send() {
        Path checked = Upload.checked(jar);
        PluginInstall install =
                PluginInstall.newBuilder().setUpdate(update).setForce(rollout.trial.force)
                        .setDryRun(rollout.trial.dryRun).build();
        if (rollout.isRollout()) {
            new RolloutRun(session, rollout, new Installation(install, checked, digest(checked)))
                    .over(NodePluginList.of(session, rollout.nodes.nodes(session)));
            return;
        }
        // Without this call, the upload would wait for a node that was never there.
        session.plugins().listPlugins(ListPluginsRequest.getDefaultInstance());
        PluginChange made = Upload.resuming(checked, upload -> sendToNode(install, upload),
                question -> session.plugins().getUpload(question));
        rollout.trial.print(session, made);
    }

    private PluginChange sendToNode(PluginInstall install, JarUpload upload) {
        Upload<InstallPluginRequest, PluginChange> call = new Upload<>();
        session.pluginUploads().installPlugin(call);
        call.send(InstallPluginRequest.newBuilder().setInstall(install).setUpload(upload).build());
        call.send(session, jar, upload.getOffset(), chunk -> InstallPluginRequest.newBuilder().setChunk(chunk).build());
        return Upload.join(call.end());
    }

    private static String digest(Path jar) {
        try {
            return JarSender.digest(jar);
        } catch (IOException e) {
            throw Upload.unreadable(jar, e);
        }
    }

    /** Installs the jar on each node. */
    private record Installation(PluginInstall install, Path jar, String digest) implements RolloutRun.Change {

        @Override
        public String unnecessary(NodePluginList node) {
            return node.has(digest) ? "this jar is already active there" : "";
        }

        @Override
        public void putInto(PluginRollout.Builder rollout) {
            rollout.setInstall(install);
        }

        @Override
        public PluginChange make(NodeOrders orders, NodePluginList node) {
            return orders.install(node.node().getId(), install, jar);
        }

        @Override
        public String wayBack(PluginChange made) {
            return made.getFormerVersion().isEmpty()
                    ? "osmia plugin remove --all " + made.getName()
                    : "osmia plugin rollback --all --version " + made.getVersion() + " " + made.getName();
        }
    }
}
