package io.osmia.shell.internal.node;

import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.offline.OfflineCommand;
import java.util.List;

/** {@code osmia node} (rule 10.2). */
public final class NodeCommands {

    public static final Entry GROUP = Entry.group(
            "node",
            "List and inspect nodes, change their role and availability, and remove them.",
            List.of(
                    Entry.command("ls", NodeLs::new).calling("Control/ListNodes"),
                    Entry.command("inspect", NodeInspect::new).calling("Control/GetNode"),
                    Entry.command("ps", NodePs::new).calling("Tasks/ListTaskConditions"),
                    Entry.command("top", NodeTop::new).calling("Statistics/ListUsage"),
                    Entry.command("update", NodeUpdate::new).calling("Control/UpdateNode"),
                    Entry.command("activate", NodeChange.Activate::new).calling("Control/UpdateNode"),
                    Entry.command("pause", NodeChange.Pause::new).calling("Control/UpdateNode"),
                    Entry.command("drain", NodeChange.Drain::new).calling("Control/UpdateNode"),
                    Entry.command("promote", NodeChange.Promote::new).calling("Control/UpdateNode"),
                    Entry.command("demote", NodeChange.Demote::new).calling("Control/UpdateNode"),
                    Entry.command("prune", NodePrune::new).calling("Machines/PruneImages"),
                    Entry.command("rm", NodeRm::new).calling("Control/RemoveNode"),
                    Entry.command("doctor", session -> new OfflineCommand.Doctor()),
                    Entry.command("report", session -> new OfflineCommand.Report()),
                    Entry.command("log-level", session -> new OfflineCommand.LogLevel()),
                    Entry.command("join", session -> new OfflineCommand.Join()),
                    Entry.command("leave", session -> new OfflineCommand.Leave())))
            .withFooter("Start a node with 'osmia node --state-dir DIR'; see 'osmia node --help'.");

    private NodeCommands() {}
}
