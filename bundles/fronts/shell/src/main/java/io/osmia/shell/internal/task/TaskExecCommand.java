package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskLookup;
import io.osmia.wire.osmia.ExecStart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "exec", description = "Run a program in the environment of a running task.", footer = {"",
    "Flags come before the task; everything after it is passed to the program. The exit code is that of the program.",
    "As in: osmia task exec -it web.1 sh"})
final class TaskExecCommand implements Callable<Integer> {

    @Option(names = {"-i", "--interactive"}, description = "Forward standard input to the program.")
    private boolean interactive;

    @Option(names = {"-t", "--tty"}, description = "Give the program a terminal, if its executor has one.")
    private boolean tty;

    @Option(names = {"-e",
        "--env"}, paramLabel = "NAME=VALUE", description = "Set an environment variable. Repeatable.")
    private List<String> env = new ArrayList<>();

    @Option(names = {"-w",
        "--workdir"}, paramLabel = "DIR", description = "Working directory. Default: that of the task.")
    private String dir = "";

    @Option(names = {"-u", "--user"}, paramLabel = "USER", description = "User. Default: that of the task.")
    private String user = "";

    @Parameters(index = "0", paramLabel = "TASK", description = "ID, ID prefix, SERVICE.SLOT, or a service with one task.")
    private String task = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    private List<String> command = new ArrayList<>();

    private final NodeConnection session;

    TaskExecCommand(NodeConnection session) {
        this.session = session;
    }

    /** Flags after the task belong to the program. */
    @Spec
    void parseBy(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        return new TaskProgram(session, ExecStart.newBuilder()
                .setTaskId(TaskLookup.get(session, task).getId())
                .addAllCommand(command)
                .addAllEnv(env)
                .setDir(dir)
                .setUser(user)
                .setTty(tty)
                .setStdin(interactive)).run();
    }
}
