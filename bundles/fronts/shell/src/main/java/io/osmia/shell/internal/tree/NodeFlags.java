package io.osmia.shell.internal.tree;

import io.osmia.settings.node.NodeSetting;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.machines.MachineCommands;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Describes the flags that run a node. The launcher reads them without picocli, which would delay each start. */
public final class NodeFlags {

    private NodeFlags() {}

    /** The text of {@code osmia node --help}. */
    public static String help() {
        CommandSpec node = CommandSpec.create();
        addTo(node);
        node.usageMessage().sortOptions(false).customSynopsis("osmia node --state-dir DIR [OPTIONS]")
                .description("Run a node in the foreground. 'osmia help node' describes the commands for nodes: "
                        + MachineCommands.NODES.children().stream().map(Entry::name).collect(Collectors.joining(", "))
                        + ".", "")
                .footer("", """
                        A new node initializes a cluster, or joins the one that --join-addr and a join token name; the token says \
                        whether it becomes a worker or a manager. A node that has joined needs neither to start again.
                        The state directory defaults to /var/lib/osmia for root, otherwise to
                        $XDG_STATE_HOME/osmia or ~/.local/state/osmia.
                        SIGTERM stops the node and leaves its tasks running; the next start takes them over. OSMIA_HEAP in the \
                        environment sets the size of the heap, such as 3g.""");
        node.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).description("Show this help.").build());
        return new CommandLine(node).setSeparator(" ").getUsageMessage();
    }

    static void addTo(CommandSpec node) {
        for (NodeSetting setting : NodeSetting.flags()) {
            String help = setting.help().replace("%", "%%");
            node.addOption(OptionSpec.builder(setting.flag())
                    .description(Character.toUpperCase(help.charAt(0)) + help.substring(1) + ".")
                    .type(setting.takesArgument() ? String.class : boolean.class)
                    .paramLabel(setting.syntax().placeholder()).build());
        }
    }
}
