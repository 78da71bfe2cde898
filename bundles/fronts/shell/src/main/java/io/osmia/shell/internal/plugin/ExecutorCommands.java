package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia executor}. */
public final class ExecutorCommands {

    public static final Entry GROUP = Entry.group(
            "executor",
            "List and inspect executors, the plugins that run tasks.",
            List.of(
                    Entry.command("ls", ExecutorLs::new).calling("Control/ListNodes"),
                    Entry.described("inspect", "Show details of an executor of the node.",
                            session -> new PluginInspect(session, "executor"))
                            .calling("Plugins/ListPlugins")));

    private ExecutorCommands() {}
}
