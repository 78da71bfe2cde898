package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.PluginValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "set", description = "Change settings of a plugin, node by node; undo it if one fails.")
final class PluginSet extends SessionCommand {

    /** The leader has a time limit for each node. */
    private static final Duration ALL_NODES = Duration.ofHours(1);

    @Parameters(index = "0", paramLabel = "PLUGIN", description = "Name of the plugin.")
    private String plugin = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY=VALUE", description = "The value secret:NAME stands for the data of a secret. KEY= returns to the default.")
    private List<String> settings = new ArrayList<>();

    PluginSet(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        PluginValues.Builder change = PluginValues.newBuilder().setName(plugin);
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2) {
                throw Failure.usage("'" + setting + "' is not KEY=VALUE");
            }
            change.putValues(pair[0], pair[1]);
        }
        PluginSettingsGrpc.newBlockingStub(session.client().channel()).withDeadlineAfter(ALL_NODES)
                .setPluginSettings(change.build());
    }
}
