package io.osmia.itests.updates;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.ContainerSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stacks that follow git keep their variables and their states through an upgrade. */
@LongTest
class GitUpgradeIT {

    private static final String IDLE =
            "services: {web: {image: localhost/web, env_file: .env, environment: {PW: $PW}, user: %s, deploy: {replicas: 0}}}";

    /** Its task waits until a node has the label. */
    private static final String JOB = """
            services:
              job:
                image: osmia/host
                command: ['true']
                deploy: {mode: replicated-job, placement: {constraints: [node.labels.jobs==yes]}}""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @AutoClose
    private GitServer git;

    @AutoClose
    private Cluster cluster;

    private Operator osmia;

    @BeforeEach
    void prepare() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.inJvm(dir);
    }

    @Test
    void variablesKeepTheirValuesWhileThisAndTheLastReleaseTakeTurnsToLead() throws Exception {
        Node old = cluster.add("old").inJvm(false).of(Release.last().launcher()).start();
        Node upgraded = cluster.joinManager("new");
        osmia = new Operator(upgraded);
        osmia.runs("secret create token " + git.file("token"));

        for (String stack : List.of("before", "after")) {
            assertThat(cluster.leader()).isSameAs(old);
            addIdle(stack, "PW=Zürich");
            for (Node leader : List.of(upgraded, old)) {
                cluster.leadBy(leader);
                String user = leader == old ? "old" : "new";
                git.commit(stack, "stack.yml", IDLE.formatted(user));
                osmia.runs("git sync " + stack);

                assertThat(container(stack).getUser()).isEqualTo(user);
                assertThat(container(stack).getEnvList()).containsExactlyInAnyOrder("FILE=1", "PW=Zürich");
            }
        }
    }

    @Test
    void aStoppedNodeOfRelease110KeepsItsLiteralValuesItsRollbackAndItsUnfinishedCommit() throws Exception {
        Release release = Release.named("1.1.0");
        Node node = cluster.add("m1").inJvm(false).of(release.launcher()).start();
        osmia = Operator.of(release, node);
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("plugin set git seconds=1 polls=60");
        addIdle("idle", "PW=\"x\" # note\nOTHER=it's $5 or $more");
        git.commit("idle", "stack.yml", IDLE.formatted("bad"));
        osmia.runs("git sync idle");
        osmia.awaits("git ls", "deployed");
        osmia.runs("stack rollback idle --to 1");
        git.commit("starting", "stack.yml", JOB);
        osmia.runs(add("starting"));

        node.terminate();
        osmia = new Operator(node.inJvm(true).start());

        osmia.awaits("git ls", git.commit("idle", "README", "text") + " +deployed");
        assertThat(container("idle").getUser()).isEqualTo("good");
        theUnfinishedCommitIsNotWrittenAgain();

        osmia.runs("git sync idle");
        assertThat(container("idle").getUser()).isEqualTo("bad");
        assertThat(container("idle").getEnvList()).containsExactlyInAnyOrder("FILE=1", "PW=\"x\" # note");

        osmia.runs("git set --dotenv idle");
        osmia.runs("git sync idle");
        assertThat(container("idle").getEnvList()).containsExactlyInAnyOrder("FILE=1", "PW=\"x\" # note",
                "OTHER=it's $5 or $more");
    }

    private void theUnfinishedCommitIsNotWrittenAgain() {
        osmia.awaits("git ls", "(?m)^starting .* starting");
        osmia.runs("node update m1 --label-add jobs=yes");
        osmia.awaits("git ls", "(?m)^starting .* deployed");
        assertThat(client().deployments().list("starting")).map(Deployment::getChangesCount).containsExactly(0);
        assertThat(client().services().get("starting_job").getJobStatus().getJobIteration().getIndex()).isZero();
    }

    /** @param variables stored in Latin-1 */
    private void addIdle(String stack, String variables) throws Exception {
        osmia.runs(
                "secret create " + stack + " " + Files.writeString(dir.resolve(stack + ".env"), variables, ISO_8859_1));
        git.commit(stack, ".env", "FILE=1");
        git.commit(stack, "stack.yml", IDLE.formatted("good"));
        osmia.runs(add(stack) + " --variables " + stack);
    }

    private String add(String stack) {
        return "git add " + stack + " " + git.source(stack) + " --file stack.yml";
    }

    private ContainerSpec container(String stack) {
        return client().services().get(stack + "_web").getSpec().getTask().getContainer();
    }

    private OsmiaClient client() {
        return OsmiaClient.over(osmia.manager().channel()).linearizable().retryingFor(Node.SOON);
    }
}
