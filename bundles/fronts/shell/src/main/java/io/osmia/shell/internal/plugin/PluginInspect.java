package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.Plugin;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of the active plugin with this name, else of an inactive one.")
final class PluginInspect extends InspectCommand<Plugin> {

    @Parameters(paramLabel = "PLUGIN", description = "Name of a plugin, of its bundle or, if it was refused, of its file.")
    private String plugin = "";

    @Option(names = "--node", paramLabel = "NODE", description = "The node that has the plugin, instead of the connected node.")
    private String node = "";

    private final String kind;

    /** @param kind {@code executor} or {@code strategy} to find only plugins of that kind; {@code plugin} for all */
    PluginInspect(NodeConnection session, String kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected Plugin find() {
        List<Plugin> named = all().stream()
                .filter(one -> one.getName().equals(plugin) || one.getSymbolicName().equals(plugin))
                // A refused file may have no kind.
                .filter(one -> kind.equals("plugin") || one.getKind().contains(kind) || one.getKind().isEmpty())
                .toList();
        return named.stream()
                .filter(one -> one.getState().equals("active"))
                .findFirst()
                .or(() -> named.stream().findFirst())
                .orElseThrow(
                        () -> Failure.refused(kind + " " + plugin + " not found; 'osmia " + kind + " ls' lists them"));
    }

    private List<Plugin> all() {
        return node.isEmpty()
                ? session.plugins().listPlugins(ListPluginsRequest.getDefaultInstance()).getPluginsList()
                : Upload.join(new NodeOrders(session).list(session.node(node).getId()));
    }

    @Override
    protected void print(Plugin found) {
        new Summary()
                .line("Name", found.getName())
                .optional("Description", found.getDescription())
                .optional("Kind", found.getKind())
                .optional("Version", found.getVersion())
                .line("State", PluginLs.state(found))
                .optional("Message", found.getMessage())
                .line("File", found.getFile())
                .optional("Bundle", found.getSymbolicName())
                .optional("Digest", found.getDigest())
                .optional("SPI", found.getSpi())
                .optional("Executor", found.getExecutor())
                .optional("Handle Versions", found.getHandleVersionsList().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ")))
                .optional("Former Version", found.getFormerVersion())
                .print(session.out());
    }
}
