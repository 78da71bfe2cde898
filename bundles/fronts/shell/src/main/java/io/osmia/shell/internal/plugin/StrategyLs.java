package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.Plugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The table also shows strategies that services request and the node lacks; JSON only has the installed ones. */
@Command(name = "ls", description = "List the strategies of the node and those that are missing, and how many services use each.")
final class StrategyLs extends ListCommand<Plugin> {

    private static final String KIND = "strategy";
    private static final String ACTIVE = "active";

    private Set<String> active = Set.of();

    StrategyLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Plugin> ask() {
        List<Plugin> strategies =
                session.plugins().listPlugins(ListPluginsRequest.getDefaultInstance()).getPluginsList().stream()
                        .filter(plugin -> plugin.getKind().contains(KIND))
                        .toList();
        active = strategies.stream().filter(StrategyLs::isActive).map(Plugin::getName).collect(Collectors.toSet());
        return strategies;
    }

    @Override
    protected String id(Plugin plugin) {
        return plugin.getName();
    }

    @Override
    protected void print(List<Plugin> strategies) {
        RequestedStrategies asked = RequestedStrategies.ask(session);
        TextTable table = new TextTable("Name", "Version", "State", "Services");
        List<String> messages = new ArrayList<>();
        for (Plugin plugin : strategies) {
            long services = isActive(plugin) ? asked.by(plugin.getName()) : 0;
            table.row(plugin.getName(), plugin.getVersion(), state(plugin), Long.toString(services));
            messages.add(VisibleText.message(plugin.getMessage()));
        }
        for (Plugin plugin : filtered(missing(asked))) {
            table.row(plugin.getName(), "", plugin.getState(), Long.toString(asked.by(plugin.getName())));
            messages.add("");
        }
        boolean silent = messages.stream().allMatch(String::isEmpty);
        (silent ? table : table.with("Message", messages)).print(session.out());
    }

    private List<Plugin> missing(RequestedStrategies asked) {
        return asked.names().stream()
                .filter(name -> !active.contains(name))
                .map(name -> Plugin.newBuilder().setName(name).setKind(KIND).setState("not installed").build())
                .toList();
    }

    private static boolean isActive(Plugin plugin) {
        return plugin.getState().equals(ACTIVE);
    }

    /** An active plugin has a message only when it fails. */
    private static String state(Plugin plugin) {
        return isActive(plugin) && !plugin.getMessage().isEmpty() ? "failing" : plugin.getState();
    }
}
