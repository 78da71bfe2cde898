package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.NodeConnection;
import picocli.CommandLine.Command;

@Command(name = "update", description = {
    "Replace a plugin by another version, even one that ships with Osmia. The workloads of an executor keep running."
})
final class PluginUpdate extends PluginUpload {

    PluginUpdate(NodeConnection session) {
        super(session, true);
    }
}
