package io.osmia.engines;

import java.util.List;

/** Lets the shell script of a task wait until a test has run a command in the task. */
public final class TaskGate {
    /** For the script. It also waits for the end of that command, which the end of the task would kill. */
    public static final String AWAIT = "until [ -s /tmp/go ] && [ ! -e /proc/$(cat /tmp/go) ]; do sleep 0.05; done";

    /** The command that lets the script go on. */
    public static final List<String> OPEN = List.of("sh", "-c", "echo $$ >/tmp/go");

    private TaskGate() {}
}
