package io.osmia.addon.git;

import io.osmia.client.Event;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.Records;
import io.osmia.wire.swarmkit.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    @ObjectClassDefinition(name = "Git", description = "Stacks that follow git")
    @interface Config {

        @AttributeDefinition(description = "Minimum number of seconds between two polls of a branch", min = "1")
        int seconds() default 60;

        @AttributeDefinition(description = "Maximum number of polls per minute, for all branches together", min = "1", max = "60")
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
                    context.report(
                            stacks.stream().flatMap(stack -> StackStatus.problems(stack).stream()).toList());
                } else {
                    stacks.forEach(stack -> StackStatus.copyVerdict(client, stack));
                }
                polls.startDue(stacks);
            }
            throw new IllegalStateException("the watch of the stacks has ended");
        }
    }
}
