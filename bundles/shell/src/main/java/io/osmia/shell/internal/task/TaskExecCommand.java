package io.osmia.shell.internal.task;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.osmia.shell.internal.attach.RawTerminal;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.ShellSize;
import io.osmia.wire.osmia.TerminalSize;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "exec", description = "Run a program in the environment of a running task.", footer = {"",
    "Flags come before the task; what follows it belongs to the program. The exit code is that of the program.",
    "As in: osmia task exec -it web.1 sh"})
final class TaskExecCommand implements Callable<Integer> {

    private static final int PIECE = 32 << 10;

    @Option(names = {"-i", "--interactive"}, description = "Pass standard input on to the program.")
    private boolean interactive;

    @Option(names = {"-t", "--tty"}, description = "Give the program a terminal, if its executor has one.")
    private boolean tty;

    @Option(names = {"-e",
        "--env"}, paramLabel = "NAME=VALUE", description = "A further environment variable. May be given several times.")
    private List<String> env = new ArrayList<>();

    @Option(names = {"-w",
        "--workdir"}, paramLabel = "DIR", description = "Working directory. Default: that of the task.")
    private String dir = "";

    @Option(names = {"-u", "--user"}, paramLabel = "USER", description = "User. Default: that of the task.")
    private String user = "";

    @Parameters(index = "0", paramLabel = "TASK", description = "Id, start of an id, or service.slot.")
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
        // The context ends the call, and so the program: in a shell of the node the connection outlives the command.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            return call.call(this::run);
        }
    }

    private int run() throws IOException, InterruptedException {
        ExecStart.Builder start = ExecStart.newBuilder()
                .setTaskId(session.client().tasks().get(task).getId())
                .addAllCommand(command)
                .addAllEnv(env)
                .setDir(dir)
                .setUser(user)
                .setTty(tty)
                .setStdin(interactive);
        if (!tty) {
            return run(begin(start));
        }
        try (RawTerminal terminal = terminal()) {
            RunningProgram program = begin(start.setSize(size(terminal.size())));
            RawTerminal.onResize(() -> resize(terminal, program));
            return run(program);
        }
    }

    private RawTerminal terminal() throws IOException, InterruptedException {
        return (isOwnInput() ? RawTerminal.open() : Optional.<RawTerminal>empty())
                .orElseThrow(() -> Failure.usage("--tty needs a terminal, outside of 'osmia shell'; leave it out"));
    }

    /** False in a shell of the node, where the terminal of this process is not the user's. */
    private boolean isOwnInput() {
        return session.surroundings().in().equals(System.in);
    }

    private RunningProgram begin(ExecStart.Builder start) {
        RunningProgram program = new RunningProgram(session.out(), session.err());
        session.taskExecs().exec(program);
        try {
            program.input().send(ExecInput.newBuilder().setStart(start).build());
        } catch (IOException refusedAtOnce) {
            program.input().gone(); // exitCode() reports the status of the call
        }
        return program;
    }

    private int run(RunningProgram program) throws InterruptedException {
        if (!interactive) {
            program.input().complete();
            return program.exitCode();
        }
        InputStream in = session.surroundings().in();
        Thread reader = Thread.ofPlatform().daemon().name("osmia-input").start(() -> pass(in, program));
        try {
            return program.exitCode();
        } finally {
            reader.interrupt();
            if (!isOwnInput()) {
                reader.join(); // in a shell of the node, the reader must not take the input of the next command
            }
        }
    }

    private static void pass(InputStream in, RunningProgram to) {
        byte[] piece = new byte[PIECE];
        try {
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                to.input().send(ExecInput.newBuilder().setStdin(ByteString.copyFrom(piece, 0, count)).build());
            }
        } catch (IOException e) {
            // the program has ended, or the input cannot be read; either way its input is closed
        }
        to.input().complete();
    }

    private static void resize(RawTerminal terminal, RunningProgram program) {
        try {
            program.input().send(ExecInput.newBuilder().setSize(size(terminal.size())).build());
        } catch (IOException e) {
            program.input().gone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static TerminalSize size(ShellSize size) {
        return TerminalSize.newBuilder().setColumns(size.getColumns()).setRows(size.getRows()).build();
    }
}
