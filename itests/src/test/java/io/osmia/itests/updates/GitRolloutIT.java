package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.osmia.ListStackRevisionsRequest;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each commit is deployed once, although the leader changes during its fetch and during its rollout. */
@LongTest
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class GitRolloutIT {

    /** A task of web becomes healthy once a file with the name of its version exists. The version "bad" fails then. */
    private static final String STACK = """
            services:
              web:
                image: osmia/host
                command: [sh, -c, 'until [ -e %1$s/%2$s ]; do sleep 0.3; done; [ %2$s != bad ] && exec sleep 9999']
                healthcheck: {test: '[ -e %1$s/%2$s -a %2$s != bad ]', interval: 2s, start_period: 10m}
                deploy:
                  update_config: {order: start-first, failure_action: rollback, monitor: 1s}
              migrate:
                image: osmia/host
                command: ["true"]
                deploy: {mode: replicated-job}""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @AutoClose
    private GitServer git;

    @AutoClose
    private Cluster cluster;

    private AddOn addOn;
    private Operator osmia;
    private OsmiaClient client;
    private final List<String> deployed = new ArrayList<>();

    @Test
    void goodBrokenAndForcedCommitsEndInTheRightVersion() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.inJvm(dir);
        osmia = new Operator(cluster.found("m1"));
        cluster.joinManager("m2");
        client = OsmiaClient.over(osmia.manager().channel()).linearizable().retryingFor(Node.SOON);
        addOn = new AddOn(cluster, "git");
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("plugin set git seconds=2 polls=60 megabytes=1");
        String first = commit("one");
        // An atomic deployment would return to "one", since "two" is still observed when "bad" fails.
        osmia.runs("git add shop " + git.source("shop") + " --file stack.yml --no-atomic");
        finish(first, "one", "deployed");

        rollOut("two", "deployed");
        assertRuns("two");
        String broken = withNewLeader(() -> git.commit("shop", "stack.yml", "services:\n  web:\n    imgae: x"));
        osmia.awaits("git ls", broken + " +refused .*stack.yml, line 3");
        rollOut("bad", "failed .*stack.yml, line \\d+: service shop_web: its update was rolled back");
        addOn.rewind("git.stack", "FAILED", "WRITING");
        osmia.awaits("problem ls", "git-commit-failed");
        assertRuns("two");
        git.sh("git -C shop.clone reset -q --hard " + first);
        rollOut("forced", "deployed");
        assertRuns("forced");

        List<String> tasks = tasks();
        addOn.swap(dir);
        osmia.awaits("git ls", git.commit("shop", "README", "text") + " +deployed");
        assertRuns("forced");
        assertThat(tasks()).isEqualTo(tasks);
        aRollbackHoldsUntilTheNextCommit();
        anOutageAndALargeCommitAreProblems();
        tasks = tasks();
        addOn.remove();
        osmia.awaits("problem ls", "(?s)\\A(?!.*git-)");
        assertThat(tasks()).isEqualTo(tasks);
    }

    private void aRollbackHoldsUntilTheNextCommit() throws Exception {
        osmia.runs("service rollback shop_web --wait");
        awaitPolls();
        assertThat(osmia.runs("git ls")).contains("shop_web: args, healthcheck");
        osmia.runs("git pause shop");
        String next = git.commit("shop", "stack.yml", STACK.formatted(dir, "forced").replace("9999", "9998"));
        osmia.runs("git add other " + git.source("shop") + " --paused"); // keeps the polls of the branch going
        osmia.runs("git resume other");
        osmia.awaits("git ls", "other .*" + next);
        awaitPolls();
        assertThat(osmia.runs("git ls")).containsOnlyOnce(next);
        osmia.runs("git rm other");
        osmia.runs("git resume shop");
        osmia.awaits("git ls", "(?m)" + next + " +deployed *$");
    }

    private void anOutageAndALargeCommitAreProblems() throws Exception {
        git.down = true;
        osmia.awaits("problem ls", "git-sync-failing");
        git.down = false;
        osmia.awaits("git ls",
                git.commit("shop", "head -c 2000000 /dev/urandom >large") + " +refused .*larger than 1 MiB");
        osmia.awaits("problem ls", "(?s)\\A(?!.*git-sync-failing).*git-commit-failed");
    }

    private String commit(String version) throws Exception {
        return git.commit("shop", "stack.yml", STACK.formatted(dir, version));
    }

    private void rollOut(String version, String result) throws Exception {
        String commit = withNewLeader(() -> commit(version));
        osmia.awaits("git ls", commit + " +starting");
        addOn.changeLeader();
        finish(commit, version, result);
    }

    private void finish(String commit, String version, String result) throws IOException {
        Files.createFile(dir.resolve(version));
        osmia.awaits("git ls", commit + " +" + result);
        deployed.add("plugin:git@" + commit);
    }

    private String withNewLeader(Callable<String> push) throws Exception {
        git.fetches.acquire();
        String commit = push.call();
        Awaitility.await().atMost(Node.SOON).until(git.fetches::hasQueuedThreads);
        assertThat(ProcessHandle.current().descendants().flatMap(process -> process.info().commandLine().stream()))
                .anyMatch(line -> line.contains(" fetch "))
                .noneMatch(line -> line.contains(GitServer.TOKEN) || line.contains("Authorization"));
        addOn.changeLeader();
        git.fetches.release();
        return commit;
    }

    private void awaitPolls() {
        int before = git.polls();
        Awaitility.await().atMost(Node.SOON).until(() -> git.polls() >= before + 2);
    }

    private void assertRuns(String version) {
        awaitPolls();
        assertThat(osmia.manager().running()).singleElement().asString().contains(dir + "/" + version);
        assertThat(RevisionsGrpc.newBlockingStub(client.channel())
                .listStackRevisions(ListStackRevisionsRequest.newBuilder().setStack("shop").build()).getRevisionsList())
                .map(StackRevision::getAuthor).isEqualTo(deployed);
        assertThat(client.services().get("shop_migrate").getJobStatus().getJobIteration().getIndex())
                .isEqualTo(deployed.size() - 1);
    }

    private List<String> tasks() {
        return osmia.manager().running().stream().map(Task::getId).toList();
    }
}
