package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia task} (rule 10.4.1). */
public final class TaskCommands {

    public static final Entry GROUP = Entry.group(
            "task",
            "List, inspect and debug tasks.",
            List.of(
                    Entry.command("ls", TaskLs::new).calling("Tasks/ListTaskConditions"),
                    Entry.command("inspect", TaskInspect::new).calling("Control/GetTask"),
                    Entry.command("logs", TaskLogs::new, "log").calling("Logs/SubscribeLogs"),
                    Entry.command("exec", TaskExecCommand::new).calling("TaskExecs/Exec"),
                    Entry.command("rm", TaskRm::new).calling("Control/RemoveTask")));

    private TaskCommands() {}
}
