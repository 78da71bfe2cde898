package io.osmia.addon.git;

import io.osmia.api.notification.Problem;
import io.osmia.client.Event;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.Records;
import io.osmia.wire.swarmkit.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Starts the polls, copies the leader's verdicts, and reports the problems. */
@Component(configurationPid = "io.osmia.addon.git")
@Designate(ocd = GitController.Config.class)
public final class GitController implements Controller {

    /** Problem: the last commit of a stack was refused, or its services have failed. */
    private static final String GIT_COMMIT_FAILED = "git-commit-failed";

    /** Problem: three polls in a row could not read or deploy the branch of a stack. */
    private static final String GIT_SYNC_FAILING = "git-sync-failing";

    /** Problem: a stack reads a variable of its secret as an older release did, and a new stack would get another value. */
    private static final String GIT_VARIABLES_DIFFER = "git-variables-differ";

    @ObjectClassDefinition(name = "Git", description = "Stacks that follow git")
    @interface Config {

        @AttributeDefinition(description = "Seconds between two polls of a branch, at least", min = "1")
        int seconds() default 60;

        @AttributeDefinition(description = "Most polls in a minute, for all branches together", min = "1", max = "60")
        int polls() default 5;

        @AttributeDefinition(description = "Largest download of a commit, in MiB", min = "1", max = "500")
        int megabytes() default 100;
    }

    private final Config config;
    private final Path folder;

    @Activate
    public GitController(BundleContext bundle, Config config) {
        this.config = config;
        this.folder = bundle.getDataFile("polls").toPath();
    }

    @Override
    public String name() {
        return "git";
    }

    @Override
    public void run(ControllerContext context) throws IOException, InterruptedException {
        GitProgram.delete(Files.createDirectories(folder)); // a killed node leaves keys and commits behind
        OsmiaClient client = context.client().linearizable().retryingFor(OsmiaClient.RETRY_TIME);
        Records<Followed> records = Followed.in(client).register("stacks that follow git");
        Semaphore changes = new Semaphore(1);
        try (Stream<Event<Resource>> events = client.resources(Followed.KIND).watch();
                Polls polls = new Polls(context, config, folder)) {
            Future<?> watch = CompletableFuture.runAsync(() -> events.forEach(_ -> changes.release()),
                    Thread.ofVirtual().name("git-watch")::start);
            List<Followed> stacks = List.of();
            while (!watch.isDone()) {
                if (changes.tryAcquire(1, TimeUnit.SECONDS)) {
                    changes.drainPermits();
                    stacks = records.all();
                    context.report(stacks.stream().flatMap(stack -> problems(context, stack).stream()).toList());
                } else {
                    stacks.forEach(stack -> copyVerdict(client, records, stack));
                }
                polls.startDue(stacks);
            }
            throw new IllegalStateException("the watch of the stacks has ended");
        }
    }

    private static void copyVerdict(OsmiaClient client, Records<Followed> records, Followed stack) {
        LastCommit before = stack.deployment();
        if (before.state() != LastCommit.State.WRITING && !before.verdict().isFinal()) {
            LastCommit after =
                    before.with(client.retry(() -> new CommitDeployments(client, stack.name()).verdict(before)));
            records.update(stack.name(), stored -> stored.deployment().equals(before) ? stored.with(after) : stored);
        }
    }

    private static List<Problem> problems(ControllerContext context, Followed stack) {
        List<Problem> problems = new ArrayList<>();
        String name = stack.name();
        LastCommit last = stack.deployment();
        if (!last.reason().isEmpty()) {
            String cause = "Commit " + LastCommit.abbreviated(last.commit())
                    + (last.state() == LastCommit.State.REFUSED ? " is refused: " : " has failed: ") + last.problem();
            problems.add(Problem.warning(GIT_COMMIT_FAILED, "stack", name, name, cause)
                    .afterFailureOf(last.state() == LastCommit.State.FAILED ? last.verdict().failedService() : "")
                    .next("Push a correction, or try this commit again.", "osmia git sync " + name));
        }
        if (stack.outage().lasts() && !stack.paused()) {
            String cause = "New commits are not deployed: " + stack.outage().reason();
            problems.add(Problem.warning(GIT_SYNC_FAILING, "stack", name, name, cause)
                    .next("The stack keeps running. Remove the cause; this tries at once.", "osmia git sync " + name));
        }
        Set<String> differing = new SecretVariables(context, stack.source()).differing();
        if (!differing.isEmpty()) {
            String how = stack.source().dotEnv() ? " is read as UTF-8, and Latin-1"
                    : " is read literally, and the syntax of .env";
            String cause = "Secret " + stack.source().variables() + how + " gives another value for "
                    + String.join(", ", differing) + ".";
            problems.add(Problem.warning(GIT_VARIABLES_DIFFER, "stack", name, name, cause).next(
                    "Put a value that has to stay, such as the password of a database, in single quotes,"
                            + " as the services have it and in UTF-8. Then switch.",
                    "osmia git set --dotenv " + name));
        }
        return problems;
    }
}
