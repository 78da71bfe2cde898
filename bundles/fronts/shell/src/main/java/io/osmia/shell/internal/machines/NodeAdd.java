package io.osmia.shell.internal.machines;

import io.osmia.client.connect.SocketPath;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.machines.SystemPackages.Engine;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Install Osmia on machines over SSH, and join them to the cluster. Without a cluster, the first machine initializes one.", sortOptions = false, footer = {
    "",
    "With three or more machines, three become managers; otherwise one does. After a failure or Ctrl-C, repeat the command.",
    "As in: osmia node add --name prod root@n1 root@n2 root@n3"})
final class NodeAdd extends SessionCommand {

    @Parameters(paramLabel = "[USER@]MACHINE[:PORT]", arity = "1..*", description = "SSH logins, as root or as a user with passwordless sudo.")
    private List<String> logins = new ArrayList<>();

    @Option(names = "--name", paramLabel = "CONTEXT", description = "Name of the cluster; a new name initializes a new cluster. Default: the current context, else the name of the first machine.")
    private @Nullable String name;

    @Option(names = "--package", paramLabel = "FILE", description = "Osmia's Debian package, or its archive with Java. Repeatable. Default: those in this folder, else beside this installation.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--join-addr", paramLabel = "HOST:PORT", description = "The address at which the machines reach a manager, if the plan has the wrong one.")
    private @Nullable String address;

    @Option(names = "--engine", paramLabel = "docker|podman", description = "The container engine; Podman needs less memory. Default: the one that a machine has, else Docker where its system has that.")
    private @Nullable Engine engine;

    @Mixin
    private final Consent consent = new Consent();

    NodeAdd(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<SshTarget> targets = logins.stream().map(SshTarget::parse).distinct().toList();
        Optional<HostPort> chosen =
                Optional.ofNullable(address).map(text -> Failure.parsing(() -> HostPort.parse(text)));
        List<PackageFile> packages = files.isEmpty()
                ? Installation.filesIn(List.of(Path.of(""), Path.of(session.surroundings().home()).resolveSibling("")))
                : Installation.checked(files);
        try (Machines machines = new Machines(session)) {
            List<Machine> listed = targets.stream().map(machines::survey).toList();
            NodeConnection cluster = cluster(listed.getFirst());
            AdditionPlan plan = AdditionPlan.of(cluster, machines, listed);
            plan = chosen.map(plan::joiningAt).orElse(plan);
            plan = Optional.ofNullable(engine).map(plan::using).orElse(plan);
            List<Installation> installations = plan.installations(packages);
            plan.print(cluster, installations);
            if (consent.isPlanOnly()) {
                exitWith(plan.newcomers().isEmpty() && plan.promoted().isEmpty() ? ExitCode.DONE
                        : ExitCode.WOULD_CHANGE);
                return;
            }
            consent.ask(cluster);
            boolean becomesCurrent = plan.initializes() && !hasCluster();
            new Addition(cluster, machines, plan).run(installations, becomesCurrent);
            cluster.context().ifPresent(context -> session.out().println(session.context().equals(cluster.context())
                    ? "The current context is " + context + ". Next: osmia cluster doctor"
                    : "The context " + context + " is saved. Next: osmia context use " + context));
        }
    }

    private NodeConnection cluster(Machine first) {
        if (name != null) {
            return session.inContext(name);
        }
        session.context().ifPresent(session.contexts()::get); // a mistyped name must not initialize a cluster
        return hasCluster() ? session : session.inContext(first.name());
    }

    /** No other machine can join the node of quickstart. */
    private boolean hasCluster() {
        return session.remoteName().isPresent()
                || (Files.exists(session.socket())
                        && !session.socket().resolveSibling("").endsWith(SocketPath.QUICKSTART));
    }
}
