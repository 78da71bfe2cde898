package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.DeployOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackException;
import io.osmia.stack.Stacks;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "deploy", description = "Create or update a stack from Compose files. Nothing is changed before all of it is checked.", sortOptions = false, footer = {
    "",
    "  osmia stack deploy -c stack.yml --wait shop"})
final class StackDeploy extends SessionCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack. It prefixes the names of its objects.")
    private String name = "";

    @Mixin
    private final FileOptions files = new FileOptions();

    @Option(names = "--prune", description = "Remove services of the stack that the files do not have.")
    private boolean prune;

    @Option(names = "--resolve-image", paramLabel = "always|changed|never", description = "When to ask the registry for the digest of an image. Default: always.")
    private DeployOptions.Resolve resolve = DeployOptions.Resolve.ALWAYS;

    @Option(names = "--with-registry-auth", description = "Store the credentials of 'docker login' or 'podman login' in the services, in place of those of 'osmia registry login'.")
    private boolean withAuth;

    @Option(names = {"-q", "--quiet"}, description = "No progress of --wait.")
    private boolean quiet;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions preview = new PlanOptions();

    StackDeploy(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        Stack stack = files.read(StackName.checked(name), session);
        if (preview.isAsked(wait.isAsked())) {
            exitWith(preview.show(session, () -> deployment(stack).changes().stream().map(Changes::of).toList()));
            return;
        }
        StackChanges deployment = deployment(stack);
        apply(deployment);
        if (wait.isAsked()) {
            await(stack, deployment);
        }
    }

    private void await(Stack stack, StackChanges deployment) {
        Set<String> declared = stack.services().stream().map(StackDeploy::name).collect(Collectors.toSet());
        Set<String> changed = deployment.changes().stream().filter(change -> change.kind().equals("service"))
                .map(StackChange::name).collect(Collectors.toSet());
        List<Service> services = new Stacks(session.client().linearizable()).services(name).stream()
                .filter(service -> declared.contains(name(service.getSpec()))).toList();
        StackWait.await(session, services, service -> {
            // An unchanged service may have got the spec of the files by an earlier rollback.
            ConvergenceWait waiting = wait.waitFor(session, service);
            boolean rolledBack = service.getUpdateStatus().getState().name().startsWith("ROLLBACK_");
            return rolledBack && !changed.contains(name(service.getSpec())) ? waiting.expectRollback() : waiting;
        }, quiet ? new PrintStream(OutputStream.nullOutputStream()) : session.err());
    }

    private static String name(ServiceSpec spec) {
        return spec.getAnnotations().getName();
    }

    private StackChanges deployment(Stack stack) {
        try {
            return stack.changes(session.client(), new DeployOptions(prune, resolve, this::credentials),
                    warning -> Warning.print(session, warning));
        } catch (StackException e) {
            throw Failure.refused(FileOptions.lastProblem(e, session) + "; nothing was changed");
        }
    }

    private Optional<String> credentials(ImageReference image) {
        return !withAuth ? Optional.empty()
                : new StoredCredentials(session.surroundings().environment())
                        .find(image.domain(), image.path()).map(auth -> auth.encode(image.domain()));
    }

    private void apply(StackChanges deployment) {
        Deque<StackChange> left = new ArrayDeque<>(deployment.changes());
        if (left.isEmpty()) {
            session.out().println("stack " + name + " is up to date");
        }
        try {
            deployment.apply(session.client(), _ -> print(session, left.remove()));
        } catch (StatusRuntimeException e) {
            Warning.print(session,
                    "stopped at '" + left.element() + "' with " + left.size() + " of " + deployment.changes().size()
                            + " changes left; deploy again to make them");
            throw e;
        }
    }

    static void print(NodeConnection session, StackChange change) {
        session.out().println(VisibleText.line(change.kind() + " " + change.name() + " " + change.action() + "d"));
        session.out().flush();
    }
}
