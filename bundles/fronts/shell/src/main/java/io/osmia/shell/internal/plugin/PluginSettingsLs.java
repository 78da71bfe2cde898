package io.osmia.shell.internal.plugin;

import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListPluginSettingsRequest;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "settings", description = "List the settings of a plugin, with the values in effect.")
final class PluginSettingsLs extends SessionCommand {

    @Parameters(paramLabel = "PLUGIN", description = "Name of the plugin.")
    private String plugin = "";

    @Option(names = "--node", paramLabel = "NODE", description = "Show the values in effect on this node. Default: the leader.")
    private String node = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    PluginSettingsLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        String nodeId = node.isEmpty() ? "" : session.node(node).getId();
        List<PluginSetting> settings = PluginSettingsGrpc.newBlockingStub(session.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listPluginSettings(ListPluginSettingsRequest.newBuilder().setName(plugin).setNodeId(nodeId).build())
                .getSettingsList();
        if (!output.printedJson(session.out(), settings)) {
            TextTable table = new TextTable("Key", "Value", "Default", "Type", "Description", "In Effect", "Source");
            settings.forEach(one -> table.row(one.getKey(), one.getValue(), one.getDefaultValue(), one.getType(),
                    one.getDescription(), one.getEffectiveValue(), one.getSource()));
            table.print(session.out());
        }
    }
}
