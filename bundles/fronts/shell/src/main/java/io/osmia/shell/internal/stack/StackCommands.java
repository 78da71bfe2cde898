package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia stack}. */
public final class StackCommands {

    public static final Entry GROUP = Entry.group("stack", "Deploy Compose files as stacks of services.", List.of(
            Entry.command("deploy", StackDeploy::new, "up").calling("Control/CreateService"),
            Entry.command("ls", StackLs::new).calling("Control/ListServices"),
            Entry.command("ps", StackPs::new).calling("Tasks/ListTaskConditions"),
            Entry.command("services", StackServices::new).calling("Control/ListServices"),
            Entry.command("logs", StackLogs::new, "log").calling("Logs/SubscribeLogs"),
            Entry.command("exec", StackExec::new).calling("TaskExecs/Exec"),
            Entry.command("run", StackRunCommand::new).calling("Control/CreateService"),
            Entry.command("stop", StackStop::new).calling("Control/UpdateService"),
            Entry.described("start", "Start stopped and exited services, with their dependencies.",
                    session -> new StackStart(session, false)).calling("Control/UpdateService"),
            Entry.described("restart", "Restart services as a rolling update.",
                    session -> new StackStart(session, true)).calling("Control/UpdateService"),
            Entry.command("pull", StackPull::new),
            Entry.command("history", StackHistory::new).calling("Revisions/ListStackRevisions"),
            Entry.command("rollback", StackRollbackCommand::new).calling("Control/UpdateService"),
            Entry.command("promote", StackPromote::new).calling("Promotions/PromoteService"),
            Entry.command("down", StackDown::new).calling("Control/RemoveService"),
            Entry.command("rm", StackRm::new).calling("Control/RemoveService"),
            // In the shell of a node it reads files of that machine, which viewers may not do.
            Entry.command("config", StackConfig::new).calling("Control/CreateService"),
            Entry.command("export", StackExport::new).calling("Control/ListServices")));

    private StackCommands() {}
}
