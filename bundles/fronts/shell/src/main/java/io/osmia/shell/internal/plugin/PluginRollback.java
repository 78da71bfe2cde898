package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rollback", description = "Roll a plugin back to its previous version.")
final class PluginRollback extends SessionCommand {

    @Parameters(paramLabel = "PLUGIN", description = "Name of the plugin or of its bundle.")
    private String plugin = "";

    @Option(names = "--version", paramLabel = "VERSION", description = "With --node or --all: only where this version is active.")
    private String version = "";

    @Mixin
    private final RolloutOptions rollout = new RolloutOptions();

    PluginRollback(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        RollbackPluginRequest request = RollbackPluginRequest.newBuilder()
                .setName(plugin)
                .setDryRun(rollout.trial.dryRun)
                .build();
        RollbackPluginRequest dry = request.toBuilder().setDryRun(true).build();
        if (rollout.isRollout()) {
            List<NodePluginList> nodes = NodePluginList.of(session, rollout.nodes.nodes(session));
            if (version.isEmpty()) {
                requireSameVersion(nodes);
            }
            rollout.trial.confirm(session, nodes, new RollbackChange(dry, version, ""));
            new RolloutRun(session, rollout,
                    new RollbackChange(request, version, NodePluginList.symbolicName(nodes, plugin)))
                    .over(nodes);
            return;
        }
        if (!version.isEmpty()) {
            throw Failure.usage("--version needs --node or --all");
        }
        rollout.trial.confirm(session, List.of(() -> session.pluginChanges().rollbackPlugin(dry).getImpactsList()));
        rollout.trial.print(session, session.pluginChanges().rollbackPlugin(request));
    }

    /** After a rollout that stopped halfway, a rollback would take the unchanged nodes one version too far back. */
    private void requireSameVersion(List<NodePluginList> nodes) {
        Map<String, String> where = nodes.stream()
                .filter(node -> node.away().isEmpty())
                .collect(Collectors.groupingBy(
                        node -> node.active(plugin).map(Plugin::getVersion).orElse("not active"), TreeMap::new,
                        Collectors.mapping(NodePluginList::name, Collectors.joining(", "))));
        if (where.size() > 1) {
            throw Failure.refused("plugin " + plugin + " is not the same everywhere: "
                    + where.entrySet().stream()
                            .map(entry -> entry.getKey() + " on " + entry.getValue())
                            .collect(Collectors.joining("; "))
                    + "; choose the version to undo with --version; nothing was changed");
        }
    }

    /** Rolls the plugin back on each node that has the version. */
    private record RollbackChange(RollbackPluginRequest request, String version, String symbolicName)
            implements RolloutRun.Change {

        @Override
        public String unnecessary(NodePluginList node) {
            String active = node.active(request.getName()).map(Plugin::getVersion).orElse("");
            if (version.isEmpty() || active.equals(version)) {
                return "";
            }
            return "passed over, " + (active.isEmpty() ? "the plugin is not active there" : "it has " + active);
        }

        @Override
        public void putInto(PluginRollout.Builder rollout) {
            rollout.setRollback(request).setSymbolicName(symbolicName);
        }

        @Override
        public PluginChange make(NodeOrders orders, NodePluginList node) {
            return orders.rollback(node.node().getId(), request);
        }

        @Override
        public String wayBack(PluginChange made) {
            return "osmia plugin rollback --all --version " + made.getVersion() + " " + request.getName();
        }
    }
}
