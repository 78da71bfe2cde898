package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "config", description = "Check Compose files, and print them as one with the variables expanded. Needs no node.")
final class StackConfig extends SessionCommand {

    @Mixin
    private final FileOptions files = new FileOptions();

    @Option(names = {"-q", "--quiet"}, description = "Only check.")
    private boolean quiet;

    StackConfig(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        Stack stack = files.read(files.isCompose() || !files.name.isEmpty() ? files.name : "STACK", session,
                files.isCompose(), ServiceChoice.ALL);
        if (!quiet) {
            session.out().print(stack.toYaml());
        }
    }
}
