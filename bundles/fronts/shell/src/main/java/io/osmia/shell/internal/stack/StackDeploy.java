package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.client.OsmiaClient;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.BuiltImage;
import io.osmia.stack.DeployOptions;
import io.osmia.stack.ImageBuild;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackRollback;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "deploy", description = "Create or update a stack from Compose files. Nothing is changed before all of it is checked.", sortOptions = false, footer = {
    "",
    "  cd shop && osmia stack up",
    "  osmia stack deploy -c stack.yml --wait shop"})
final class StackDeploy extends SessionCommand {

    @Parameters(paramLabel = "STACK", arity = "0..1", description = "Name of the stack. It prefixes the names of its objects. Default in Compose mode: that of the project.")
    private String name = "";

    @Mixin
    private final FileOptions files = new FileOptions();

    @Option(names = "--prune", description = "Remove services of the stack that the files do not have.")
    private boolean prune;

    @Option(names = "--resolve-image", paramLabel = "always|changed|never", description = "When to ask the registry for the digest of an image. Default: always.")
    private DeployOptions.Resolve resolve = DeployOptions.Resolve.ALWAYS;

    @Option(names = "--with-registry-auth", description = "Store the credentials of 'docker login' or 'podman login' in the services, in place of those of 'osmia registry login'.")
    private boolean withAuth;

    @Option(names = {"-q", "--quiet"}, description = "No progress of builds and of --wait.")
    private boolean quiet;

    @Option(names = "--no-build", description = "Build no image. A service with 'build' gets its 'image', or else keeps its present one.")
    private boolean noBuild;

    @Option(names = "--atomic", description = "Wait, and take all services back if one of them fails.")
    private boolean atomic;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions preview = new PlanOptions();

    StackDeploy(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (atomic && !preview.isAsked()) {
            wait.imply();
        }
        wait.check();
        boolean planned = preview.isAsked(wait.isAsked());
        if (name.isEmpty() && !files.isCompose()) {
            throw Failure.usage("give the name of the stack, or --compose for that of the project");
        }
        Stack stack = files.readAsDeployed(name.isEmpty() ? name : StackName.checked(name), session);
        name = stack.name();
        ImageBuilds builds = new ImageBuilds(session, progress());
        Map<ImageBuild, BuiltImage> images = noBuild || session.isInNode() ? Map.of() : builds.build(stack.builds());
        if (planned) {
            exitWith(preview.show(session,
                    () -> deployment(stack, images).changes().stream().map(StackChange::planned).toList()));
            return;
        }
        StackChanges deployment = deployment(stack, images);
        images.forEach(builds::copyToNodes);
        if (deployment.changes().isEmpty()) {
            session.out().println("stack " + name + " is up to date");
        }
        deployment.changes()
                .forEach(change -> Prompt.forSecondWriter(session, change.former(), change.request().hasCreateService()
                        ? change.request().getCreateService().getSpec()
                        : change.request().getUpdateService().getSpec()));
        long before = atomic ? steps().history().current() : 0;
        try {
            steps().apply(deployment, "deploy again to make them");
            if (wait.isAsked()) {
                await(stack, deployment);
            }
        } catch (Failure | StatusRuntimeException e) {
            if (!atomic) {
                throw e;
            }
            takeBack(before, e instanceof StatusRuntimeException call ? Failure.of(call) : (Failure) e);
        }
    }

    private void takeBack(long revision, Failure cause) {
        StackRollback history = session.client().retryingFor(OsmiaClient.RETRY_TIME).retry(steps()::history);
        if (history.current() == revision) {
            throw cause;
        }
        if (history.current() != revision + 1) {
            throw Failure.refused(cause.getMessage()
                    + "; the stack was not taken back, because somebody else has changed it meanwhile; see 'osmia stack history "
                    + name + "'");
        }
        steps().warn(cause.getMessage() + "; taking the deployment back");
        steps().rollBack(steps().prepare(() -> history.to(revision, steps()::warn)), revision);
        StackWait.await(session, steps().services(), service -> wait.waitFor(session, service).expectRollback(),
                progress(), false);
        throw Failure.notUpdated("the deployment of stack " + name + " was taken back");
    }

    private StackRun steps() {
        return new StackRun(session, name);
    }

    private PrintStream progress() {
        return quiet ? new PrintStream(OutputStream.nullOutputStream()) : session.err();
    }

    private void await(Stack stack, StackChanges deployment) {
        Set<String> declared = stack.services().stream().map(StackDeploy::name).collect(Collectors.toSet());
        Set<String> changed = deployment.changes().stream().filter(change -> change.kind().equals("service"))
                .map(StackChange::name).collect(Collectors.toSet());
        List<Service> services = steps().services().stream()
                .filter(service -> declared.contains(name(service.getSpec()))).toList();
        StackWait.await(session, services, service -> {
            // An unchanged service may have got the spec of the files by an earlier rollback.
            ConvergenceWait waiting = wait.waitFor(session, service);
            boolean rolledBack = service.getUpdateStatus().getState().name().startsWith("ROLLBACK_");
            return rolledBack && !changed.contains(name(service.getSpec())) ? waiting.expectRollback() : waiting;
        }, progress(), atomic);
    }

    private static String name(ServiceSpec spec) {
        return spec.getAnnotations().getName();
    }

    private StackChanges deployment(Stack stack, Map<ImageBuild, BuiltImage> images) {
        StackChanges changes = steps().prepare(() -> stack.changes(session.client(),
                new DeployOptions(prune, resolve, this::credentials, session.missingImages()::add, images),
                steps()::warn));
        changes.mounts().stream().map(VisibleText::line)
                .forEach((preview.isJson() ? session.err() : session.out())::println);
        session.out().flush();
        return changes;
    }

    private Optional<String> credentials(ImageReference image) {
        return !withAuth ? Optional.empty()
                : new StoredCredentials(session.surroundings().environment())
                        .find(image.domain(), image.path()).map(auth -> auth.encode(image.domain()));
    }

}
