package io.osmia.shell.internal.context;

import io.osmia.shell.internal.command.ContextFiles;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GlobalOptions;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code osmia context}. These commands call no cluster. */
public final class ContextCommands {

    public static final Entry GROUP =
            Entry.group("context", "Manage contexts: saved connections to clusters.",
                    List.of(Entry.command("ls", Ls::new), Entry.command("set", Save::new, "create", "update"),
                            Entry.command("use", Use::new),
                            Entry.command("rm", Rm::new)));

    private ContextCommands() {}

    @Command(name = "ls", description = "List the contexts; * marks the one in use.")
    private static final class Ls extends SessionCommand {

        Ls(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            String current = session.context().orElse(ContextFiles.LOCAL);
            UnaryOperator<String> marked = name -> name.equals(current) ? name + " *" : name;
            TextTable table = new TextTable("Name", "Hosts").row(marked.apply(ContextFiles.LOCAL),
                    "OSMIA_HOST, or the node of this machine");
            for (String name : session.contexts().names()) {
                table.row(marked.apply(name), String.join(" ", session.contexts().get(name).hosts()));
            }
            table.print(session.out());
        }
    }

    @Command(name = "set", description = "Create or replace a context.")
    private static final class Save extends SessionCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the context.")
        private String name = "";

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST", description = "Each machine as ssh://USER@MACHINE, the managers first; or, with --certificates, each manager as HOST:PORT.")
        private List<String> hosts = new ArrayList<>();

        Save(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            String certificates =
                    session.certificates().map(folder -> folder.toAbsolutePath().normalize().toString()).orElse("");
            if (hosts.stream().anyMatch(host -> NamedContext.isSsh(host) != certificates.isEmpty())) {
                throw Failure.usage(
                        "give either hosts such as ssh://root@n1, or --certificates DIR and hosts such as n1:4242");
            }
            List<String> checked = hosts.stream()
                    .map(host -> certificates.isEmpty() ? SshTarget.parse(host).url()
                            : Failure.parsing(() -> HostPort.parse(host)).toString())
                    .toList();
            session.contexts().put(new NamedContext(name, checked, certificates, "", false));
            session.out().println(name);
        }
    }

    @Command(name = "use", description = "Set the current context. A flag or an environment variable can still select another cluster.")
    private static final class Use extends SessionCommand {

        @Parameters(paramLabel = "NAME", description = "A context, or 'default' for the node of this machine.")
        private String name = "";

        Use(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            session.contexts().use(name.equals(ContextFiles.LOCAL) ? name : session.contexts().get(name).name());
            session.out().println(name);
            Stream.of(GlobalOptions.HOST_VARIABLE, "SWARM_SOCKET", ContextFiles.VARIABLE)
                    .filter(variable -> !session.surroundings().environment().getOrDefault(variable, "").isEmpty())
                    .forEach(variable -> Warning.print(session,
                            variable + " is set, and overrides this context; unset it"));
        }
    }

    @Command(name = "rm", description = "Remove a context. Its cluster is not changed.")
    private static final class Rm extends SessionCommand {

        @Parameters(paramLabel = "NAME", description = "Name of the context.")
        private String name = "";

        Rm(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            session.contexts().remove(name);
            session.out().println(name);
            if (session.contexts().used().equals(Optional.of(name))) {
                session.contexts().use(ContextFiles.LOCAL);
                Warning.print(session, "commands now use the node of this machine");
            }
        }
    }
}
