package io.osmia.shell.internal.tree;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "completion", description = "Print a completion script that knows the commands of the manager's plugins.")
public final class CompletionCommand extends SessionCommand {

    @Parameters(paramLabel = "bash|zsh|fish", description = "Your shell.")
    private PageWriter.Dialect shell = PageWriter.Dialect.BASH;

    public CompletionCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        session.out().print(PageWriter.completion(shell, PageWriter.tree(PluginLookup.commands(session))));
    }
}
