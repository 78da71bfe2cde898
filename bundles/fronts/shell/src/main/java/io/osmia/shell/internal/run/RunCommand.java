package io.osmia.shell.internal.run;

import io.grpc.Context;
import io.osmia.model.ExecutorNeed;
import io.osmia.shell.internal.attach.RawTerminal;
import io.osmia.shell.internal.attach.UserInput;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "run", description = "Run a container or a process once, on any node.", sortOptions = false, footer = {
    "",
    "Flags come before the image; everything after it is passed to the program. The exit code is that of the program.",
    "  osmia run --rm -it --network backend redis redis-cli -h db",
    "  osmia run --constraint node.hostname==n2 osmia/host df -h"})
public final class RunCommand implements Callable<Integer> {

    public static final Entry ENTRY = Entry.command("run", RunCommand::new).calling("Containers/CreateContainer");

    /** The exit code after SIGINT. */
    private static final int INTERRUPTED = 128 + 2;

    @Mixin
    private final RunOptions options = new RunOptions();

    private final NodeConnection session;
    private volatile boolean signalled;
    private boolean ended;

    RunCommand(NodeConnection session) {
        this.session = session;
    }

    @Spec
    void stopAtTheImage(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        boolean process = ExecutorNeed.of(TaskSpec.newBuilder()
                .setContainer(ContainerSpec.newBuilder().setImage(options.image)).build()).hostProcess();
        if (process && (options.tty || options.command.isEmpty())) {
            throw Failure.usage(options.tty ? "a process of osmia/host cannot have a terminal; leave out --tty"
                    : "osmia/host needs a program, as in: osmia run osmia/host uptime");
        }
        if (options.tty) {
            try (RawTerminal _ = new UserInput(session).terminal()) {
                // Refuses a missing terminal before there is a container.
            }
        }
        OneOff program = process ? new ProcessRun(session, options) : new ContainerRun(session, options);
        try (ShutdownHook _ = ShutdownHook.run(() -> {
            signalled = true;
            end(program);
        })) {
            try {
                program.create();
                int code = program.run();
                return signalled ? INTERRUPTED : code;
            } catch (RuntimeException e) {
                if (signalled) {
                    return INTERRUPTED;
                }
                throw e;
            } finally {
                boolean interrupted = Thread.interrupted();
                end(program);
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** A second caller waits for the first. A shell of the node has cancelled the command's context by now. */
    private synchronized void end(OneOff program) {
        if (!ended) {
            ended = true;
            Context.ROOT.run(program::end);
        }
    }
}
