package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.model.ExecutorNeed;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StartOrder;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.RunningService;
import io.osmia.stack.model.StackChange;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Replaces the containers of a Compose project by the services of its stack. It deletes no container and no volume, and no service
 * is created before all containers have stopped. So after a kill at any step, the same command finishes the move.
 */
final class ComposeMove {

    private static final Duration STOPPING = Duration.ofMinutes(5);
    /** How long to retry starting the containers. Nodes close the ports of a removed service a moment after its tasks have stopped. */
    private static final Duration RELEASE = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final StackRun steps;
    private final NodeConnection session;
    private final ComposeProject project;
    private final UserEngine engine;
    private final List<ServiceSpec> specs;

    private ComposeMove(ComposeProject project) {
        this.steps = project.steps();
        this.session = steps.session();
        this.project = project;
        this.engine = new UserEngine(session.surroundings().environment());
        this.specs = project.stack().services();
    }

    /** Empty unless a service that is new or stopped has a container of Compose. The usual deployment does not ask the engine. */
    static Optional<ComposeMove> find(StackRun steps, Stack stack) {
        if (!steps.session().isInUsersFolder() || stack.services().stream().noneMatch(ServiceSettings.COMPOSE::isSet)) {
            return Optional.empty();
        }
        List<String> absent = new ArrayList<>(names(stack.services().stream()
                .filter(spec -> !ExecutorNeed.of(spec.getTask()).hostProcess()).toList()));
        steps.services().stream().filter(service -> !ServiceSettings.STOPPED.isSet(service.getSpec()))
                .map(StackPart::name).forEach(absent::remove);
        return absent.isEmpty() ? Optional.empty()
                : ComposeProject.find(steps, stack).filter(project -> !project.of(absent).isEmpty())
                        .map(ComposeMove::new);
    }

    private static List<String> names(List<ServiceSpec> specs) {
        return specs.stream().map(spec -> spec.getAnnotations().getName()).toList();
    }

    /** Refuses to move only some services, because containers and services do not reach each other by name. */
    void refusePart() {
        throw Failure.refused("the Compose project " + steps.name()
                + " still has containers, which Osmia can only take over together; first run 'osmia stack up' without naming services");
    }

    Map<String, RunningService> running() {
        return project.running();
    }

    void show(StackChanges deployment, PrintStream out) {
        new MovePlan(project, deployment).lines().stream().map(VisibleText::line).forEach(out::println);
        out.flush();
        for (ComposeContainer container : project.containers()) {
            if (container.runs() && !names(specs).contains(project.service(container))) {
                steps.warn("container " + container.name()
                        + " keeps running, and will not reach the services by their names;"
                        + " if it belongs to a profile, give --profile");
            }
        }
    }

    void confirm(StackChanges deployment, boolean agreed) {
        new MovePlan(project, deployment).check();
        boolean interrupts = project.of(names(specs)).stream().anyMatch(ComposeContainer::runs);
        if (interrupts && !agreed && !(Prompt.hasPerson(session) && Prompt.agrees(session))) {
            throw Failure.refused("nothing was changed; give --yes to move the project, or remove its containers with"
                    + " 'docker compose down', which abandons their anonymous volumes");
        }
    }

    /** @param await fails unless the services come up */
    void run(StackChanges deployment, SubmitDeploymentRequest.Builder settings, Runnable await) {
        // Images, networks and files come first, which keeps them out of the downtime.
        Predicate<StackChange> ofService = change -> change.kind().equals("service");
        steps.apply(deployment.only(ofService.negate()), "the containers keep running");
        StackChanges services = new StackChanges(deployment.changes().stream().filter(ofService)
                .map(change -> change.withStoredIds(session.client())).toList());
        despiteSignals(() -> orBack(services, () -> {
            stopContainers();
            steps.deploy(services, settings.addAllMounts(deployment.mounts()), "going back");
            project.recordMove(project.of(names(specs)));
        }));
        orBack(services, await);
        steps.say("project " + steps.name()
                + " has moved; its stopped containers are kept, so that you can return to Compose");
    }

    /** Finishes the work even after Ctrl-C or a hangup, which would leave the project with neither containers nor services. */
    private static void despiteSignals(Runnable work) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (ShutdownHook _ = ShutdownHook.run(done::join)) {
            work.run();
        } finally {
            done.complete(true);
        }
    }

    private void orBack(StackChanges services, Runnable step) {
        try {
            step.run();
        } catch (Failure | StatusRuntimeException e) {
            steps.warn(reason(e) + "; going back to Compose");
            removeServices(services);
            startContainers();
            throw Failure.notUpdated("project " + steps.name() + " was not moved"
                    + (project.of(names(specs)).stream().allMatch(ComposeContainer::runs)
                            ? ", and runs under Compose again"
                            : "; the containers that ran before this command run again, and 'docker compose start' starts the others"));
        }
    }

    private static String reason(RuntimeException e) {
        return String.valueOf((e instanceof StatusRuntimeException call ? Failure.of(call) : e).getMessage());
    }

    private void stopContainers() {
        // Keeps the containers from restarting at a reboot, when they would write the same data as the services.
        for (ComposeContainer container : project.of(names(specs))) {
            container.policyThatRevives().ifPresent(_ -> setPolicy(container, "unless-stopped"));
        }
        for (List<String> wave : StartOrder.waves(specs).reversed()) {
            try {
                tell("stop", project.of(wave), "stopped");
            } catch (IOException e) {
                throw Failure.refused("the containers were not stopped: " + e.getMessage());
            }
        }
    }

    private void setPolicy(ComposeContainer container, String policy) {
        try {
            engine.run("update", "--restart", policy, container.id());
        } catch (IOException e) {
            steps.warn("container " + container.name() + " keeps its restart policy: " + e.getMessage()
                    + "; once its service runs, remove it before the next reboot");
        }
    }

    private void tell(String verb, List<ComposeContainer> containers, String done) throws IOException {
        if (!containers.isEmpty()) {
            engine.run(List.of(verb), containers.stream().map(ComposeContainer::id).toList());
            containers.forEach(container -> steps.say("container " + container.name() + " " + done));
        }
    }

    /** Removes the services of the move, including those that an earlier, killed command has created. */
    private void removeServices(StackChanges services) {
        Set<String> names = new HashSet<>();
        project.of(names(specs)).forEach(container -> names.add(project.service(container)));
        services.changes().stream().filter(change -> change.request().hasCreateService())
                .forEach(change -> names.add(change.name()));
        try {
            boolean whole = steps.services().stream().map(StackPart::name).allMatch(names::contains);
            StackChanges removal = new Stacks(session.client().linearizable()).removal(steps.name());
            project.recordMove(List.of());
            steps.apply(removal.only(change -> change.kind().equals("service") && names.contains(change.name())),
                    "remove them");
            steps.awaitStop(names::contains, session.now().plus(STOPPING));
            if (whole) {
                removeRest(
                        removal.only(change -> change.action().equals("remove") && !change.kind().equals("service")));
            }
        } catch (Failure | StatusRuntimeException e) {
            throw Failure.refused(reason(e) + "; the containers stay stopped, because tasks may write their data;"
                    + " run 'osmia stack up' again, or 'osmia stack down' and then 'docker compose start'");
        }
    }

    /** Removes networks, secrets and configs. A failure is only a warning, so that the containers still start again. */
    private void removeRest(StackChanges removal) {
        try {
            steps.apply(removal, "'osmia stack down' applies them");
        } catch (StatusRuntimeException e) {
            steps.warn(reason(e));
        }
    }

    private void startContainers() {
        for (List<String> wave : StartOrder.waves(specs)) {
            start(project.of(wave).stream()
                    .filter(ComposeContainer::runs).toList());
        }
        for (ComposeContainer container : project.of(names(specs))) {
            container.policyThatRevives().ifPresent(policy -> setPolicy(container, policy));
        }
    }

    private void start(List<ComposeContainer> containers) {
        Instant end = session.now().plus(RELEASE);
        while (true) {
            try {
                tell("start", containers, "started");
                return;
            } catch (IOException e) {
                if (session.now().isAfter(end)) {
                    throw Failure.refused("the services are removed, but the containers do not start: " + e.getMessage()
                            + "; correct that, and run 'docker compose start'");
                }
                session.client().sleep(PAUSE);
            }
        }
    }
}
