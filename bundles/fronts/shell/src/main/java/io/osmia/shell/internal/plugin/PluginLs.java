package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.Plugin;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "ls", description = "List the plugins of the node, or of several nodes, including rejected plugins.")
final class PluginLs extends ListCommand<Plugin> {

    private static final String AWAY = "away";

    @Mixin
    private final NodeChoice nodes = new NodeChoice();

    PluginLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Plugin> ask() {
        if (!nodes.isMade()) {
            return session.plugins().listPlugins(ListPluginsRequest.getDefaultInstance()).getPluginsList();
        }
        List<Plugin> plugins = new ArrayList<>();
        for (NodePluginList node : NodePluginList.of(session, nodes.nodes(session))) {
            String id = node.node().getId();
            node.plugins().forEach(plugin -> plugins.add(plugin.toBuilder().setNodeId(id).build()));
            if (!node.away().isEmpty()) {
                plugins.add(Plugin.newBuilder().setNodeId(id).setState(AWAY).setMessage(node.away()).build());
            }
        }
        return plugins;
    }

    /** In the API the state stays {@code active}, by which clients find the version to update or roll back. */
    static String state(Plugin plugin) {
        return plugin.getState().equals("active") && !plugin.getMessage().isEmpty() ? "failing" : plugin.getState();
    }

    /** The name is unique on a node. */
    @Override
    protected String id(Plugin plugin) {
        return plugin.getName();
    }

    @Override
    protected void print(List<Plugin> plugins) {
        boolean withMessages = plugins.stream().anyMatch(plugin -> !plugin.getMessage().isEmpty());
        List<String> columns = new ArrayList<>(List.of("Name", "Kind", "Version", "State", "File"));
        if (nodes.isMade()) {
            columns.addFirst("Node");
        }
        if (withMessages) {
            columns.add("Message");
        }
        TextTable table = new TextTable(columns.toArray(String[]::new));
        NodeNames names = nodes.isMade() ? NodeNames.ask(session) : NodeNames.of(List.of());
        for (Plugin plugin : plugins) {
            List<String> row = new ArrayList<>(List.of(plugin.getName(), plugin.getKind(), plugin.getVersion(),
                    state(plugin), plugin.getFile()));
            if (nodes.isMade()) {
                row.addFirst(names.get(plugin.getNodeId()));
            }
            if (withMessages) {
                row.add(VisibleText.message(plugin.getMessage()));
            }
            table.row(row.toArray(String[]::new));
        }
        table.print(session.out());
    }
}
