package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.BuiltImage;
import io.osmia.stack.DeployOptions;
import io.osmia.stack.ImageBuild;
import io.osmia.stack.RunningService;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackRollback;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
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

    @Parameters(paramLabel = "STACK", arity = "0..*", description = "Name of the stack. It prefixes the names of its objects. Default in Compose mode: that of the project. Several names, or any with -p or -f, are services.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--service", paramLabel = "NAME", description = "Deploy only this service of the files, with its dependencies. Repeatable.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--no-deps", description = "Leave the dependencies of these services as they are.")
    private boolean noDependencies;

    @Option(names = {"-y",
        "--yes"}, description = "Replace the containers of a project that runs under Compose, without asking.")
    private boolean agreed;

    @Mixin
    private final FileOptions files = new FileOptions();

    @Option(names = "--prune", description = "Remove services of the stack that the files do not have.")
    private boolean prune;

    @Option(names = "--remove-orphans", description = "As --prune, but services of inactive profiles stay.")
    private boolean removeOrphans;

    @Option(names = "--take-over", description = "Replace the stack although it belongs to another folder with another .env.")
    private boolean takeOver;

    @Mixin
    private final ImageOptions imageOptions = new ImageOptions();

    @Option(names = {"-q", "--quiet"}, description = "No progress of builds and of --wait.")
    private boolean quiet;

    @Option(names = "--atomic", description = "Wait, and take all services back if one of them fails.")
    private boolean atomic;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions preview = new PlanOptions();

    private String name = "";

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
        Stack stack = read();
        name = stack.name();
        Optional<ComposeMove> move = ComposeMove.find(steps(), stack);
        if (!keys.isEmpty()) {
            move.ifPresent(ComposeMove::refusePart);
        }
        Map<String, RunningService> running = move.map(ComposeMove::running).orElse(Map.of());
        ImageBuilds builds = new ImageBuilds(session, progress());
        Map<ImageBuild, BuiltImage> images =
                imageOptions.builds(session) ? builds.build(stack.buildsExcept(running.keySet())) : Map.of();
        Supplier<StackChanges> preparation = () -> {
            StackChanges changes = deployment(stack, imageOptions.options(session, prune || removeOrphans, images)
                    .withRunning(running).withTakeOver(takeOver));
            move.ifPresent(project -> project.show(changes, report()));
            return changes;
        };
        if (planned) {
            exitWith(preview.show(session,
                    () -> preparation.get().changes().stream().map(StackChange::planned).toList()));
            return;
        }
        StackChanges deployment = preparation.get();
        move.ifPresent(project -> project.confirm(deployment, agreed));
        images.forEach(builds::copyToNodes);
        move.ifPresentOrElse(project -> project.run(deployment, () -> await(stack, deployment, true)),
                () -> deploy(stack, deployment));
    }

    /** A single argument has always named the stack. */
    private Stack read() {
        boolean namesStack = words.size() == 1 && files.name.isEmpty() && !files.namesProjectFiles();
        String given = namesStack ? words.getFirst() : files.name;
        if (given.isEmpty() && !files.isCompose()) {
            throw Failure.usage("give the name of the stack, or --compose for that of the project");
        }
        keys.addAll(namesStack ? List.of() : words);
        Stack stack = files.readAsDeployed(given.isEmpty() ? given : StackName.checked(given), session,
                new ServiceChoice(keys, !noDependencies, !prune && (removeOrphans || files.isCompose())));
        if (namesStack && files.isCompose() && stack.keys().contains(given)
                && files.peek(session).filter(project -> !project.name().equals(given)).isPresent()
                && new StackRun(session, given).services().isEmpty()) {
            throw Failure.usage(("'%1$s' is a service of this project, but a single argument names the stack; write"
                    + " 'osmia stack up --service %1$s' for the service, or 'osmia stack up -p %1$s' for a second stack")
                    .formatted(given));
        }
        return stack;
    }

    private void deploy(Stack stack, StackChanges deployment) {
        if (deployment.changes().isEmpty()) {
            session.out().println("stack " + name + " is up to date");
        }
        deployment.changes()
                .forEach(change -> Prompt.forSecondWriter(session, change.former(), change.spec()));
        long before = atomic ? steps().history().current() : 0;
        try {
            steps().apply(deployment, "deploy again to make them");
            if (wait.isAsked()) {
                await(stack, deployment, atomic);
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

    private void await(Stack stack, StackChanges deployment, boolean endsAtFirstFailure) {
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
        }, progress(), endsAtFirstFailure);
    }

    private static String name(ServiceSpec spec) {
        return spec.getAnnotations().getName();
    }

    private StackChanges deployment(Stack stack, DeployOptions options) {
        StackChanges changes = steps().prepare(() -> stack.changes(session.client(), options, steps()::warn));
        changes.mounts().stream().map(VisibleText::line).forEach(report()::println);
        session.out().flush();
        return changes;
    }

    private PrintStream report() {
        return preview.isJson() ? session.err() : session.out();
    }
}
