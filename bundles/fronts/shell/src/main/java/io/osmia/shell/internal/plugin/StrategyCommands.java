package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia strategy}. */
public final class StrategyCommands {

    public static final Entry GROUP = Entry.group(
            "strategy",
            "List and inspect strategies, the plugins that decide where tasks run.",
            List.of(
                    Entry.command("ls", StrategyLs::new).calling("Plugins/ListPlugins"),
                    Entry.command("diff", StrategyDiff::new).calling("Placements/ListShadowDecisions"),
                    Entry.described("inspect", "Show details of a strategy of the node.",
                            session -> new PluginInspect(session, "strategy"))
                            .calling("Plugins/ListPlugins")));

    private StrategyCommands() {}
}
