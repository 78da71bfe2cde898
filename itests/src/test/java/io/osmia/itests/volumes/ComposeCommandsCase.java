package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The daily commands in the folder of a project, with Docker and with Podman. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
abstract class ComposeCommandsCase {

    private static final String PROJECT = """
            x-box: &box
              image: %s
              stop_signal: KILL
              restart: always
            services:
              db:
                <<: *box
                command: sh -c 'echo db is up; echo rows >/tmp/index.html; exec httpd -f -h /tmp'
              web:
                <<: *box
                command: sh -c 'echo web is up; exec sleep 9999'
                environment: {COLOUR: "${COLOUR:-red}"}
                secrets: [token]
                volumes: ["files:/files", "./site.conf:/etc/site.conf:ro"]
                depends_on: [db]
              agent:
                <<: *box
                command: sleep 9999
                profiles: [agents]
                deploy: {mode: global}
              tool:
                <<: *box
                entrypoint: sh -c
                secrets: [token]
                profiles: [tools]
                deploy: {placement: {constraints: ["node.hostname==${NODE:-n1}"]}}
            secrets:
              token: {file: token}
            volumes:
              files:
            """.formatted(PrivateDocker.IMAGE);

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final VolumeHosts hosts;
    private ProjectShell user;

    ComposeCommandsCase(VolumeHosts hosts) {
        this.hosts = hosts;
    }

    @Test
    void theOwnerOfAProjectKeepsTheirHabits() throws Exception {
        user = new ProjectShell(hosts, 1, Files.createDirectory(dir.resolve("blog")));
        Files.writeString(user.folder().resolve("compose.yaml"), PROJECT);
        user.sh("echo secret >token; echo one >site.conf");
        assertAll(this::up, () -> runOn("n1"), () -> runOn("n3"), this::run, this::stopAndStart, this::atATerminal,
                this::asDeployer, this::down);
    }

    private void up() throws Exception {
        assertThat(user.stack(2, "", "up -d db")).contains("stack up --service db", "stack up -p db");
        assertThat(user.stack("up -d --service db")).contains("blog_db created").doesNotContain("service blog_web");
        user.stack("--profile agents up --build --pull never --wait");
        assertThat(user.stack("-f ./compose.yaml up -d --remove-orphans db")).contains("up to date");
        assertThat(user.sh("osmia stack ps")).contains("blog_db", "blog_web", "blog_agent");
        assertThat(user.stack("ps db") + user.stack("logs db")).contains("db is up").doesNotContain("web");
    }

    private void runOn(String node) throws Exception {
        String run = "NODE=" + node + " run --rm -q ";
        assertThat(user.stack(7, "in\n", run + "tool 'echo oops >&2; cat - /run/secrets/token; wget -qO- db; exit 7'"))
                .isEqualTo("in\nsecret\nrows\noops");
        String dump = "0123456789".repeat(100_000);
        assertThat(user.stack(0, dump, run + "tool cat")).hasSameSizeAs(dump);
        assertThat(user.stack(1, "", run + "--entrypoint absent tool")).contains("absent");
    }

    private void atATerminal() throws Exception {
        assertThat(user.sh(3, "script -qec \"osmia stack run --rm tool 'tty; exit 3'\" /dev/null"))
                .contains("/dev/pts/");
        user.endAfter("web is up", false, "osmia stack run web");
        assertThat(hosts.osmia("service ls")).doesNotContain("-run-");
    }

    private void run() throws Exception {
        String history = revisions();
        Task web = hosts.task("blog_web");
        user.stack("COLOUR=blue run --rm -e SIZE=9 web sh -c 'echo $COLOUR $SIZE >/files/a'");
        assertThat(user.stack(4, "in\n", "exec web sh -c 'cat - /files/a; exit 4'")).isEqualTo("in\nblue 9");

        assertThat(hosts.osmia("service ls") + hosts.osmia("volume local")).doesNotContain("-run-");
        assertThat(revisions()).isEqualTo(history);
        assertThat(hosts.task("blog_web").getId()).isEqualTo(web.getId());
    }

    private void asDeployer() throws Exception {
        hosts.osmia("team create blog");
        hosts.osmia("cluster certificate --team blog --role deployer ci " + dir.resolve("ci"));
        assertThat(user.sh("osmia --host " + hosts.cluster().hosts().address(1)
                + ":4242 --certificates ../ci stack run --rm web cat /run/secrets/token")).endsWith("secret");
    }

    private void stopAndStart() throws Exception {
        String history = revisions();
        assertThat(user.stack("stop")).containsSubsequence("blog_web stopped", "blog_db stopped");
        assertThat(hosts.osmia("stack ps blog")).doesNotContain("RUNNING");
        assertThat(user.stack("start web").lines()).containsExactly("service blog_db started",
                "service blog_web started");
        assertThat(user.stack("start")).isEqualTo("service blog_agent started");
        assertThat(revisions()).isEqualTo(history);

        user.sh("echo two >site.conf");
        user.stack("COLOUR=blue restart web");
        assertThat(user.stack("exec -T web sh -c 'echo $COLOUR; cat /etc/site.conf /files/a'"))
                .isEqualTo("red\ntwo\nblue 9");
        assertThat(user.stack("up")).contains("up to date");
    }

    private void down() throws Exception {
        assertThat(user.stack("run tool true")).contains("the job stays");
        assertThat(user.stack(2, "", "down web")).contains("stack down -p blog web", "stack rm web");
        assertThat(user.stack("down -p blog web")).endsWith("service blog_web removed");
        user.stack("down --remove-orphans");
        assertThat(hosts.osmia("service ls") + hosts.osmia("network ls")).doesNotContain("blog");
    }

    /** Without the results of the deployments, which may still be observed. */
    private String revisions() throws Exception {
        return hosts.osmia("stack history --format json blog").replaceAll("(?s)\"result\": .*?\n    }", "");
    }
}
