package io.osmia.shell.internal.stack;

import io.osmia.model.ExecutorNeed;
import io.osmia.settings.OneOffJobs;
import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.ImageBuild;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "run", description = "Run a command once, in a new container with the settings of a service.", sortOptions = false, footer = {
    "",
    "Flags come before the service. The exit code is that of the program.",
    "  osmia stack run --rm web ./manage.py migrate"})
final class StackRunCommand extends SessionCommand {

    /** Leaves room for the suffix within the 63 characters of a name. */
    private static final int LONGEST_PREFIX = 50;

    @Option(names = "--rm", description = "Remove the job when the program exits.")
    private boolean remove;

    @Option(names = "--no-deps", description = "Do not start or wait for the services that it depends on.")
    private boolean noDependencies;

    @Option(names = "--entrypoint", paramLabel = "COMMAND", description = "Override the entrypoint of the service or the image.")
    private @Nullable String entrypoint;

    @Mixin
    private final ProgramOptions program = new ProgramOptions();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Mixin
    private final ImageOptions images = new ImageOptions();

    @Option(names = {"-q", "--quiet"}, description = "Do not show the progress of builds and dependencies.")
    private boolean quiet;

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long to wait for the start. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    StackRunCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        if (project.name.matches(".*:.*")) {
            throw Failure.usage(
                    "-p names the stack; to publish a port, give it to a service of the file, and use 'osmia stack up'");
        }
        ExecStart.Builder start = program.start(session);
        // Standard output belongs to the program.
        StackRun steps = new StackRun(
                session.printingTo(quiet ? new PrintStream(OutputStream.nullOutputStream()) : session.err()),
                project.stack(session));
        boolean fromFiles = project.hasFilesOfStack(session)
                && (steps.services().isEmpty() || new Stacks(session.client()).isCompose(steps.name()));
        ServiceSpec job = job(fromFiles ? deployDependencies(steps) : deployed(steps), start.build());
        exitWith(new AttachedJob(session, job.getAnnotations().getName()).run(
                () -> session.client().services().create(job),
                ExecStart.newBuilder().setTty(start.getTty()).setStdin(start.getStdin()), timeout, remove));
    }

    private ServiceSpec deployed(StackRun steps) {
        return new StackPart(session, steps.name(), List.of(program.key)).services().getFirst().getSpec();
    }

    /** Makes all changes of a deployment of the service except its own, and returns the spec that it would get. */
    private ServiceSpec deployDependencies(StackRun steps) {
        Stack stack = project.read(session, steps.name(), true,
                new ServiceChoice(List.of(program.key), !noDependencies, true), _ -> {});
        ComposeMove.find(steps, stack).ifPresent(ComposeMove::refusePart);
        ImageBuilds builds = new ImageBuilds(steps.session(), steps.session().out());
        Map<ImageBuild, BuiltImage> built = images.builds(session) ? builds.build(stack.builds()) : Map.of();
        StackChanges all =
                steps.prepare(
                        () -> stack.changes(session.client(), images.options(session, false, built), steps::warn));
        built.forEach(builds::copyToNodes);
        String name = Stacks.serviceName(steps.name(), program.key);
        Predicate<StackChange> own = change -> change.kind().equals("service") && change.name().equals(name);
        StackChanges others = all.only(own.negate());
        steps.apply(others, "run the command again");
        // The job waits for its dependencies by itself, but would take a task that is about to be replaced for ready.
        List<String> updated = others.changes().stream().filter(change -> change.request().hasUpdateService())
                .map(StackChange::name).toList();
        StackWait.await(session,
                steps.services().stream().filter(service -> updated.contains(StackPart.name(service))).toList(),
                service -> session.client().waitFor(service).stableFor(Duration.ZERO).timeout(timeout),
                steps.session().out(), true);
        return all.changes().stream().filter(own).findFirst()
                .map(change -> change.withStoredIds(session.client()).spec()).orElseGet(() -> deployed(steps));
    }

    private ServiceSpec job(ServiceSpec service, ExecStart start) {
        String name = service.getAnnotations().getName();
        if (ExecutorNeed.of(service.getTask()).hostProcess()) {
            throw Failure.refused(
                    "service " + name
                            + " does not run in a container; use 'osmia stack exec', or 'osmia run osmia/host'");
        }
        ServiceSpec.Builder job = OneOffJobs.of(service, name.substring(0, Math.min(name.length(), LONGEST_PREFIX))
                + "-run-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()));
        if (noDependencies) {
            ServiceSettings.DEPENDS_ON.set(job, "");
            ServiceSettings.TABLE.children(ServiceSettings.DEPENDS_ON).forEach(setting -> setting.set(job, ""));
        }
        ContainerSpec.Builder container =
                job.getTaskBuilder().getContainerBuilder().setTty(start.getTty()).setOpenStdin(start.getStdin());
        if (entrypoint instanceof String text) {
            // With the arguments in it, an empty entrypoint replaces that of the image too.
            container.clearArgs().clearCommand().addAllCommand(Failure.parsing(() -> Stack.words(text)))
                    .addAllCommand(program.command);
        } else if (!program.command.isEmpty()) {
            container.clearArgs().addAllArgs(program.command);
        }
        Map<String, String> variables = new LinkedHashMap<>();
        Stream.concat(container.getEnvList().stream(), start.getEnvList().stream())
                .forEach(entry -> variables.put(entry.split("=", 2)[0], entry));
        container.clearEnv().addAllEnv(variables.values())
                .mergeFrom(ContainerSpec.newBuilder().setDir(start.getDir()).setUser(start.getUser()).build());
        return job.build();
    }
}
