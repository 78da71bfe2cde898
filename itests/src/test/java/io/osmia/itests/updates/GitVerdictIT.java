package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Git shows the leader's verdict on a commit, and gives it to a pipeline as an exit code. */
@LongTest
class GitVerdictIT {

    /** A task crashes once a file with the name of its version exists. */
    private static final String SERVICE = """
              %s:
                image: osmia/host
                command: [sh, -c, 'until [ -e %s/$$VERSION ]; do sleep 0.3; done; exit 1']
                environment: {VERSION: %s}
                deploy: {update_config: {monitor: 1s}, rollback_config: {monitor: 1s}, restart_policy: {delay: 1s}}
            """;

    @TempDir(factory = OnDisk.class)
    Path dir;

    @AutoClose
    private GitServer git;

    @AutoClose
    private Cluster cluster;

    private Operator osmia;

    @BeforeEach
    void start() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.inJvm(dir);
        osmia = new Operator(cluster.found("m1"));
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("plugin set git seconds=1 polls=60");
        commit("web1", "api1");
    }

    @Test
    void anAtomicCommitIsTakenBackAfterALateCrashAndStaysAway() throws Exception {
        osmia.runs("git add shop " + git.source("shop") + " --file stack.yml");
        assertThat(osmia.tries("git sync --wait --timeout 2s shop").code()).isEqualTo(4);
        assertThat(osmia.runs("git sync --wait shop")).contains("is deployed");
        String bad = commit("web2", "api2");
        osmia.awaits("git ls", bad + " +deployed");
        String readme = git.commit("shop", "README", "one");
        osmia.awaits("git ls", readme + " +deployed");

        Files.createFile(dir.resolve("web2"));
        osmia.awaits("git ls",
                readme + " +failed .*stack.yml, line \\d+: service shop_web.*" + bad + " was rolled back");
        osmia.awaits("git ls", git.commit("shop", "README", "two") + " +failed");
        assertThat(versions()).containsExactlyInAnyOrder("VERSION=web1", "VERSION=api1");
        assertThat(osmia.runs("problem ls")).contains("git-commit-failed").doesNotContain("deployment-failed");

        assertThat(osmia.tries("git sync --wait shop").code()).isEqualTo(5);
        assertThat(versions()).containsExactlyInAnyOrder("VERSION=web1", "VERSION=api1");
        osmia.awaits("git ls", commit("web1", "api1") + " +deployed");
    }

    @Test
    void theObservationGoesOnAfterACommitForAnotherService() throws Exception {
        osmia.runs("git add shop " + git.source("shop") + " --file stack.yml --no-atomic");
        String later = commit("web1", "api2");
        osmia.runs("git sync --wait shop");

        Files.createFile(dir.resolve("web1"));
        osmia.awaits("git ls", later + " +failed .*service shop_web");
        assertThat(versions()).contains("VERSION=api2");
        osmia.awaits("status", "\n  Effect on stack shop: Commit " + later + " has failed .git-commit-failed");
        assertThat(osmia.runs("git list")).contains(later);
    }

    private String commit(String web, String api) throws Exception {
        return git.commit("shop", "stack.yml",
                "services:\n" + SERVICE.formatted("web", dir, web) + SERVICE.formatted("api", dir, api));
    }

    private List<String> versions() {
        return OsmiaClient.over(osmia.manager().channel()).services().list().stream()
                .map(service -> service.getSpec().getTask().getContainer().getEnv(0)).toList();
    }
}
