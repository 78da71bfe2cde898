package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.problems.Operator;
import io.osmia.model.FeatureLevel;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stacks that follow git under release 1.1.0 go on under this build, while the managers are upgraded one by one. */
@LongTest
class GitUpgradeIT {

    private static final String IDLE =
            "services: {web: {image: localhost/web, environment: {PW: $PW}, user: %s, deploy: {replicas: 0}}}";

    /** The job ends once the file exists. */
    private static final String JOB = """
            services:
              job:
                image: osmia/host
                command: [sh, -c, 'until [ -e %s ]; do sleep 0.3; done']
                deploy: {mode: replicated-job}""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @AutoClose
    private GitServer git;

    @AutoClose
    private Cluster cluster;

    private Operator osmia;
    private OsmiaClient client;

    @Test
    void commitsAreDeployedOnceAndVariablesKeepTheirValues() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.inJvm(dir);
        Node old = cluster.add("old").inJvm(false).of(Release.named("1.1.0").launcher()).start();
        Node upgraded = cluster.joinManager("new");
        osmia = new Operator(upgraded);
        client = OsmiaClient.over(upgraded.channel()).linearizable().retryingFor(Node.SOON);
        addStacks();
        interruptWrites();
        assertThat(cluster.leader()).isSameAs(old);
        cluster.leadBy(upgraded);
        git.fetches.release();
        interruptedCommitsAreDeployedOnce();

        osmia.awaits("git ls", git.commit("idle", "README", "text") + " +deployed");
        assertThat(container().getUser()).isEqualTo("good");
        assertThat(new Operator(old).runs("git ls")).containsPattern("writing .* deployed");
        assertThat(osmia.tries("git set --dotenv idle").err()).contains("feature level 7", "upgrade old");

        old.terminate();
        old.inJvm(true).launch();
        cluster.await("is upgraded", old, node -> !FeatureLevel.isBelow(node, FeatureLevel.CURRENT));
        onlyTheNamedCommandSwitchesVariables();
    }

    @Test
    void theReleasedPluginMakesPlainDeploymentsAndWritesNothingTwice() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.inJvm(dir);
        osmia = new Operator(cluster.found("m1"));
        client = OsmiaClient.over(osmia.manager().channel());
        Path released = Release.named("1.1.0").home().resolve("plugins/osmia-addon-git.jar");
        cluster.awaitAllReady();
        osmia.runs("plugin update --all "
                + Files.write(dir.resolve("git.jar"), PluginJars.withVersion(released, "9.0.0")));
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("plugin set git seconds=1 polls=60");
        git.commit("shop", "stack.yml", JOB.formatted(dir));
        osmia.runs(add("shop"));
        osmia.awaits("git ls", "deployed");

        new AddOn(cluster, "git").rewind("git.stack", "DEPLOYED", "WRITING");
        assertThat(client.services().get("shop_job").getJobStatus().getJobIteration().getIndex()).isZero();
        assertThat(client.deployments().list("shop")).singleElement()
                .matches(deployment -> !deployment.getUnattended() && !deployment.getAtomic());

        for (String volume : List.of("one", "two")) {
            git.commit("shop", "compose.yaml", "services: {db: {image: localhost/db, volumes: ['./" + volume
                    + ":/data'], deploy: {replicas: 0}}}");
            assertThat(osmia.runs("git add data " + git.source("shop"))).contains("service data_db");
            osmia.runs("git rm data");
        }
    }

    private void addStacks() throws Exception {
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("secret create values " + Files.writeString(dir.resolve("values"), "PW=\"x\" # note\nSAME='a b'"));
        osmia.runs("plugin set git seconds=1 polls=60");
        git.commit("idle", "stack.yml", IDLE.formatted("good"));
        assertThat(osmia.tries(add("idle") + " --atomic").err()).contains("--atomic needs feature level 7");
        osmia.runs(add("idle") + " --variables values");
        git.commit("idle", "stack.yml", IDLE.formatted("bad"));
        osmia.runs("git sync idle");
        osmia.awaits("git ls", "deployed");
        osmia.runs("stack rollback idle --to 1");
        for (String stack : List.of("starting", "writing")) {
            git.commit(stack, "stack.yml", JOB.formatted(dir.resolve("done")));
            osmia.runs(add(stack));
        }
    }

    private String add(String stack) {
        return "git add " + stack + " " + git.source(stack) + " --file stack.yml";
    }

    /** Leaves the record as a leader does that dies after its writes, and keeps the old leader from continuing. */
    private void interruptWrites() throws Exception {
        git.fetches.acquire();
        for (Resource record : client.resources("git.stack").list()) {
            String json = record.getPayload().unpack(StringValue.class).getValue();
            if (json.contains("writing_job")) {
                Any payload = Any.pack(StringValue.of(json.replace("STARTING", "WRITING")));
                client.resources("git.stack").update(record.getId(),
                        stored -> stored.toBuilder().setPayload(payload).build());
            }
        }
        osmia.awaits("git ls", "starting .* starting.*\nwriting .* writing");
    }

    private void interruptedCommitsAreDeployedOnce() throws IOException {
        osmia.awaits("git ls", "starting .* starting.*\nwriting .* starting");
        Files.createFile(dir.resolve("done"));
        for (String stack : List.of("starting", "writing")) {
            osmia.awaits("git ls", "(?m)^" + stack + " .* deployed");
            assertThat(client.deployments().list(stack)).map(Deployment::getChangesCount).containsExactly(0);
            assertThat(client.services().get(stack + "_job").getJobStatus().getJobIteration().getIndex()).isZero();
        }
    }

    private void onlyTheNamedCommandSwitchesVariables() {
        osmia.awaits("problem ls --format json", "(?s)another value for PW\\..*osmia git set --dotenv idle");
        osmia.runs("git sync idle");
        assertThat(container().getEnvList()).containsExactly("PW=\"x\" # note");
        osmia.runs("git set --dotenv idle");
        osmia.runs("git sync idle");
        assertThat(container().getEnvList()).containsExactly("PW=x");
        osmia.awaits("problem ls", "(?s)\\A(?!.*git-variables-differ)");

        osmia.runs("git rm idle");
        osmia.runs("service rollback idle_web");
        assertThat(osmia.tries(add("idle") + " --variables values").err()).contains("another value of PW");
    }

    private ContainerSpec container() {
        return client.services().get("idle_web").getSpec().getTask().getContainer();
    }
}
