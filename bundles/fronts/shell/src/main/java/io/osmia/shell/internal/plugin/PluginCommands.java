package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia plugin}. */
public final class PluginCommands {

    public static final Entry GROUP = Entry.group(
            "plugin",
            "Manage the plugins of running nodes.",
            List.of(
                    Entry.command("ls", PluginLs::new).calling("Plugins/ListPlugins"),
                    Entry.command("inspect", session -> new PluginInspect(session, "plugin"))
                            .calling("Plugins/ListPlugins"),
                    Entry.command("settings", PluginSettingsLs::new).calling("PluginSettings/ListPluginSettings"),
                    Entry.command("set", PluginSet::new).calling("PluginSettings/SetPluginSettings"),
                    Entry.command("install", PluginInstall::new).calling("Plugins/InstallPlugin"),
                    Entry.command("update", PluginUpdate::new).calling("Plugins/InstallPlugin"),
                    Entry.command("rollback", PluginRollback::new).calling("Plugins/RollbackPlugin"),
                    Entry.command("remove", PluginRemove::new, "rm").calling("Plugins/RemovePlugin")));

    private PluginCommands() {}
}
