package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RemovePluginRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "remove", description = {
    "Remove a plugin from the node. A shipped plugin of the same name becomes active again.",
    "An executor with running tasks needs --force: they keep running until another executor takes them over."
})
final class PluginRemove extends SessionCommand {

    @Parameters(paramLabel = "PLUGIN", description = "Name of the plugin or of its bundle.")
    private String plugin = "";

    @Mixin
    private final RolloutOptions rollout = new RolloutOptions();

    PluginRemove(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        RemovePluginRequest request = RemovePluginRequest.newBuilder()
                .setName(plugin)
                .setDryRun(rollout.trial.dryRun)
                .setForce(rollout.trial.force)
                .build();
        RemovePluginRequest dry = request.toBuilder().setDryRun(true).build();
        if (rollout.isRollout()) {
            List<NodePluginList> nodes = NodePluginList.of(session, rollout.nodes.nodes(session));
            rollout.trial.confirm(session, nodes, new Removal(dry, ""));
            new RolloutRun(session, rollout, new Removal(request, NodePluginList.symbolicName(nodes, plugin)))
                    .over(nodes);
        } else {
            rollout.trial.confirm(session, List.of(() -> session.pluginChanges().removePlugin(dry).getImpactsList()));
            rollout.trial.print(session, session.pluginChanges().removePlugin(request));
        }
    }

    /** Removes the plugin from each node that has it. */
    private record Removal(RemovePluginRequest request, String symbolicName) implements RolloutRun.Change {

        @Override
        public String unnecessary(NodePluginList node) {
            return node.active(request.getName()).isPresent() ? "" : "skipped, the plugin is not active there";
        }

        @Override
        public void putInto(PluginRollout.Builder rollout) {
            rollout.setRemove(request).setSymbolicName(symbolicName);
        }

        @Override
        public PluginChange make(NodeOrders orders, NodePluginList node) {
            return orders.remove(node.node().getId(), request);
        }

        /** Only the jar can undo a removal: a rollback needs the bundle's name, which no list shows any more. */
        @Override
        public String wayBack(PluginChange made) {
            return "osmia plugin install --all JAR";
        }
    }
}
