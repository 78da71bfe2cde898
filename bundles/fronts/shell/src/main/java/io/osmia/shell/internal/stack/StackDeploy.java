package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.ImageBuild;
import io.osmia.stack.model.RunningService;
import io.osmia.stack.model.StackChange;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "deploy", description = "Create or update a stack from Compose files, and wait until it is ready. A failed deployment is rolled back.", sortOptions = false, footer = {
    "",
    "  cd shop && osmia stack up",
    "  osmia stack deploy -c stack.yml shop"})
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

    @Option(names = "--remove-orphans", description = "Like --prune, but keep the services of inactive profiles.")
    private boolean removeOrphans;

    @Option(names = "--take-over", description = "Replace the stack even if it was deployed from another folder with a different .env.")
    private boolean takeOver;

    @Option(names = "--allow-other-data", description = "Allow a service to switch to a different volume or bind mount.")
    private boolean allowOtherData;

    @Mixin
    private final ImageOptions imageOptions = new ImageOptions();

    @Option(names = {"-q", "--quiet"}, description = "Do not show the progress of builds and services.")
    private boolean quiet;

    @Mixin
    private final RolloutOptions waits = new RolloutOptions();

    @Mixin
    private final PlanOptions preview = new PlanOptions();

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private String name = "";

    StackDeploy(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        waits.check();
        boolean planned = preview.isAsked(waits.statesWait());
        Stack stack = read();
        name = stack.name();
        if (waits.statesAtomic()) {
            steps().history(); // SwarmKit has no deployments, and refuses this read before anything is written
        }
        session.readAhead(stack.reads(session.client()));
        MovedTags tags = new MovedTags(steps());
        if (!planned) {
            tags.ask(stack, imageOptions.options(session, prune, Map.of()));
        }
        Optional<ComposeMove> move = ComposeMove.find(steps(), stack);
        if (!keys.isEmpty()) {
            move.ifPresent(ComposeMove::refusePart);
        }
        Map<String, RunningService> running = move.map(ComposeMove::running).orElse(Map.of());
        ImageBuilds builds = new ImageBuilds(session, progress());
        Map<ImageBuild, BuiltImage> images =
                imageOptions.builds(session) ? builds.build(stack.buildsExcept(running.keySet())) : Map.of();
        boolean pushed = files.isCompose() && !planned && !session.isInNode()
                && new UserImages(steps(), builds).push(stack, imageOptions.options(session, prune, Map.of()));
        if (pushed || !images.isEmpty()) {
            session.readAhead(stack.reads(session.client())); // the first answers are as old as the builds were long
        }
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
        StackRollout rollout = new StackRollout(steps(), stack, deployment, waits, progress());
        SubmitDeploymentRequest.Builder settings =
                SubmitDeploymentRequest.newBuilder().setSource("command").setAllowOtherData(allowOtherData || takeOver)
                        .addAllWarnings(files.warnings()).addAllWarnings(warnings);
        move.ifPresentOrElse(project -> project.run(deployment, settings, () -> rollout.awaitServices(true)),
                () -> rollout.run(settings));
        tags.report(deployment);
    }

    /** A single argument has always named the stack. */
    private Stack read() {
        boolean namesStack = words.size() == 1 && files.name.isEmpty() && !files.namesProjectFiles();
        String given = namesStack ? words.getFirst() : files.name;
        if (given.isEmpty() && !files.isCompose()) {
            throw Failure.usage("give the name of the stack, or add --compose to use the name of the Compose project");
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

    private StackRun steps() {
        return new StackRun(session, name);
    }

    private PrintStream progress() {
        return quiet ? new PrintStream(OutputStream.nullOutputStream()) : session.err();
    }

    private StackChanges deployment(Stack stack, DeployOptions options) {
        StackChanges changes = steps().prepare(() -> {
            StackChanges all = stack.changes(session.client(), options, this::warn);
            return allowOtherData || takeOver ? all : all.keepingData(session.client(), "add --allow-other-data");
        });
        session.endReadAhead();
        new OtherProjects(steps()).warnings(changes).forEach(this::warn);
        changes.mounts().stream().map(VisibleText::line).forEach(report()::println);
        session.out().flush();
        return changes;
    }

    private PrintStream report() {
        return preview.isJson() ? session.err() : session.out();
    }

    private void warn(String warning) {
        warnings.add(warning);
        steps().warn(warning);
    }
}
