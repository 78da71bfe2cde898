package io.osmia.itests.bench;

import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The CPU time of a leader and its git processes while 100 stacks follow unchanged repositories by HTTPS. */
public final class GitBench {

    private static final int STACKS = 100;

    private GitBench() {}

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        try (GitServer git = new GitServer(dir.resolve("git")); Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.found("m1");
            Operator operator = new Operator(manager);
            operator.runs("secret create token " + git.file("token"));
            git.commit("shop", "compose.yaml", "services: {web: {image: localhost/web, deploy: {replicas: 0}}}");
            for (int i = 0; i < STACKS; i++) {
                Files.createSymbolicLink(git.file("shop" + i), git.file("shop")); // another URL shares no poll
                operator.runs("git add shop" + i + " " + git.source("shop" + i));
            }
            operator.awaits("git ls", "(?m)(^.* deployed *\n){" + STACKS + "}");
            measure("following", manager, git);
            for (int i = 0; i < STACKS; i++) {
                operator.runs("git rm shop" + i);
            }
            measure("not following", manager, git);
        }
    }

    private static void measure(String state, Node manager, GitServer git) throws IOException, InterruptedException {
        Thread.sleep(Duration.ofMinutes(1)); // the first polls become due, and the compiler finishes
        long begin = System.nanoTime();
        int polls = git.polls();
        double own = Figures.processorSeconds(manager);
        double children = Figures.childrenSeconds(manager.process().toHandle());
        Thread.sleep(Duration.ofMinutes(2));
        double percent = 100_000 / Figures.millisSince(begin);
        Figures.print(state + ": polls", git.polls() - polls, "in 2 minutes");
        Figures.print(state + ": leader", percent * (Figures.processorSeconds(manager) - own), "% of a core");
        Figures.print(state + ": its processes",
                percent * (Figures.childrenSeconds(manager.process().toHandle()) - children), "% of a core");
    }
}
