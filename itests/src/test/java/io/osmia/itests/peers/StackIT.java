package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code osmia stack} with processes as tasks. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class StackIT {

    private static final String PROCESS = """
            x-process: &process
              image: osmia/host
              command: sleep 100000
              stop_signal: SIGKILL
            x-quick: &quick
              monitor: 1s
            """;

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static StackNode manager;

    @BeforeAll
    static void start() throws Exception {
        Wanted.command("runc", "runc");
        Wanted.command("conmon", "conmon");
        manager = new StackNode(dir.resolve("node"));
        manager.node.start();
    }

    @AfterAll
    static void stop() throws Exception {
        if (manager != null) {
            manager.close();
        }
    }

    @AfterEach
    void removeTheStack() {
        manager.osmia("stack rm --wait s");
    }

    private static Result deploy(String flags, String file) throws IOException {
        return manager
                .osmia("stack deploy -c " + Files.writeString(dir.resolve("stack.yml"), PROCESS + file)
                        + flags + (flags.matches(".*--(wait|plan).*") ? "" : " --detach")
                        + (flags.contains("--wait") && !flags.contains("--timeout") ? " --timeout 1m" : "")
                        + " s");
    }

    private static List<String> running() {
        return manager.node.running().stream().map(Task::getId).sorted().toList();
    }

    private static List<String> secrets() {
        return manager.secrets().stream().map(spec -> spec.getAnnotations().getName()).sorted().toList();
    }

    @Test
    void aChangedSecretGetsANewVersionAndOnlyItsUsersAreUpdated() throws Exception {
        String file = """
                services:
                  user:
                    <<: *process
                    command: sh -c 'cat /run/secrets/password /run/secrets/site; exec sleep 100000'
                    secrets: [password]
                    configs: [{source: site, target: /run/secrets/site}]
                    deploy: {update_config: *quick}
                  other: {<<: *process, deploy: {update_config: *quick}}
                secrets:
                  password: {file: password.txt}
                configs:
                  site: {content: "%s\\n"}
                """;
        Files.writeString(dir.resolve("password.txt"), "first\n");
        assertThat(deploy(" --wait", file.formatted("a")).lines()).containsExactly(
                "secret s_password created",
                "config s_site created", "service s_other created", "service s_user created");
        List<String> before = running();
        assertThat(before).hasSize(2);

        Files.writeString(dir.resolve("password.txt"), "second\n");
        Result changed = deploy(" --wait", file.formatted("b"));
        assertThat(changed.lines()).as(changed.err()).containsExactly("secret s_password.v2 created",
                "config s_site.v2 created", "service s_user updated");
        assertThat(running()).hasSize(2).filteredOn(before::contains).hasSize(1);
        await().atMost(Node.SOON).untilAsserted(
                () -> assertThat(manager.succeed("service logs s_user").out()).containsPattern("second\n.* b\n"));
        assertThat(deploy("", file.formatted("b")).lines()).containsExactly("stack s is up to date");
        Path exported = Files.writeString(dir.resolve("exported.yml"), manager.succeed("stack export s").out());
        assertThat(manager.succeed("stack deploy -c " + exported + " s").lines())
                .containsExactly("stack s is up to date");

        for (String password : List.of("third", "fourth", "third")) {
            Files.writeString(dir.resolve("password.txt"), password);
            assertThat(deploy("", file.formatted("b")).code()).isZero();
        }
        assertThat(secrets()).as("earlier data is reused, the history keeps its versions").containsExactly("s_password",
                "s_password.v2", "s_password.v3", "s_password.v4");
        for (int i = 0; i < 10; i++) {
            manager.succeed("service update s_other --label-add step=" + i);
        }
        assertThat(deploy("", file.formatted("b")).code()).isZero();
        assertThat(secrets()).contains("s_password.v3").doesNotContain("s_password");

        manager.succeed("stack rm --wait s");
        assertThat(running()).isEmpty();
        assertThat(List.of(manager.networks(), manager.secrets(), manager.configs())).allMatch(List::isEmpty);
    }

    @Test
    void nothingIsChangedIfTheLeaderRefusesAnyPart() throws Exception {
        Result result = deploy("", """
                services:
                  good: {<<: *process, ports: ["8080:80"], configs: [site]}
                  same-port: {<<: *process, ports: ["8080:81"]}
                  template: {<<: *process, hostname: "{{.Nothing}}"}
                  unlucky: {<<: *process, networks: [tiny]}
                networks:
                  tiny: {ipam: {config: [subnet: 10.9.0.0/31]}}
                configs:
                  site: {content: x}
                """);

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err().lines()).satisfiesExactly(
                line -> assertThat(line).contains("stack.yml, line 13: cannot create network s_tiny", "too small"),
                line -> assertThat(line).contains(
                        "line 9: cannot create service s_same-port: port '8080' is already in use by service 's_good'"),
                line -> assertThat(line).contains("line 10: cannot create service s_template", "nothing was changed"));
        assertThat(manager.services()).isEmpty();
        assertThat(List.of(manager.networks(), manager.configs())).allMatch(List::isEmpty);
    }

    @Test
    void missingExternalObjectsAreNamedTogether() throws Exception {
        Result result = deploy("", """
                services:
                  web: {<<: *process, networks: [public], secrets: [key]}
                networks: {public: {external: true}}
                secrets: {key: {external: true}}
                """);

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("line 9: the external network public does not exist",
                "line 10: the external secret key does not exist");
    }

    @Test
    void aPortMovesToAnotherServiceAndPruneRemovesTheRest() throws Exception {
        String file = """
                services:
                  a: {<<: *process, ports: [%s], deploy: {replicas: 0}}
                  b: {<<: *process, ports: [%s], deploy: {replicas: 0}}
                """;
        assertThat(deploy("",
                file.formatted("", "'8080:80'") + "  c: {<<: *process, ports: ['9090:90'], deploy: {replicas: 0}}")
                .code()).isZero();
        await().atMost(Node.SOON).until(() -> manager.services().get("s_b").getEndpoint().getPortsCount() == 1);
        assertThat(deploy("", file.formatted("", "'8080:80'")).err()).contains("s_c; --prune removes them");

        Result moved = deploy(" --prune", file.formatted("'8080:80', '9090:90'", ""));

        assertThat(moved.lines()).as(moved.err()).containsExactly("service s_c removed", "service s_b updated",
                "service s_a updated");
        assertThat(manager.succeed("stack ls").out()).containsPattern("s +2");
        assertThat(manager.succeed("stack services s").out()).contains("s_a", "s_b");
    }

    @Test
    void waitTellsATimeoutFromAnEndedJobAndFromARollback() throws Exception {
        String file = """
                services:
                  web:
                    <<: *process
                    command: %s
                    deploy: {update_config: {monitor: %s, failure_action: rollback}, rollback_config: *quick}
                """;
        String good = file.formatted("sleep 100000", "1s");
        Result late = deploy(" --no-atomic --wait --timeout 1s",
                good + "  lost: {<<: *process, deploy: {placement: {constraints: [node.labels.a==b]}}}");
        assertThat(late.code()).as(late.err()).isEqualTo(4);
        assertThat(late.err()).contains("service s_lost has not converged");
        await().atMost(Node.SOON).untilAsserted(
                () -> assertThat(manager.succeed("stack ps s").out()).containsPattern("s_lost.1 +RUNNING +PENDING"));

        Result ended = deploy(" --no-atomic --wait --prune", good
                + "  job: {<<: *process, command: 'false', deploy: {mode: global-job, restart_policy: {condition: none}}}");
        assertThat(ended.code()).as(ended.err()).isEqualTo(1);
        assertThat(ended.err()).contains("1 of 2 services did not converge: s_job");

        Result broken = deploy(" --no-atomic --wait --prune", file.formatted("'false'", "1m"));
        assertThat(broken.code()).as(broken.err()).isEqualTo(5);

        Result mended = deploy(" --wait", good);
        assertThat(mended.code()).as(mended.err()).isZero();
    }

    @Test
    void aBadReleaseGoesAwayWithoutAFlagAndLeavesItsOutput() throws Exception {
        String file = """
                services:
                  web: {<<: *process, command: "%s", deploy: {update_config: *quick, rollback_config: *quick}}
                  setup: {<<: *process, command: "echo %s", deploy: {restart_policy: {condition: none}, update_config: *quick}}
                """;
        Result first = withoutFlags(file.formatted("sleep 100000", "one"));
        assertThat(first.code()).as(first.err()).isZero();
        assertThat(running()).hasSize(1);

        Result broken = withoutFlags(file.formatted("sh -c 'echo no such table; exit 3'", "two"));

        assertThat(broken.code()).as(broken.err()).isEqualTo(5);
        assertThat(broken.err()).containsOnlyOnce("  | no such table").contains("was rolled back");
        assertThat(running()).hasSize(1);
        assertThat(manager.succeed("stack history s --revision 2").out()).contains("- no such table");
        Result fixed = withoutFlags(file.formatted("sleep 100001", "three"));
        assertThat(fixed.code()).as(fixed.err()).isZero();
    }

    @Test
    void aFailedFirstDeploymentStaysAndAStatedPauseWins() throws Exception {
        String job =
                "services: {job: {<<: *process, command: 'false', deploy: {mode: global-job, restart_policy: {condition: none}}}}";
        assertThat(withoutFlags(job).code()).isEqualTo(1);
        assertThat(manager.services()).containsKey("s_job");

        String file =
                "services: {web: {<<: *process, command: '%s', deploy: {update_config: {monitor: 2s, failure_action: pause}}}}";
        Result good = withoutFlags(file.formatted("sleep 100000"));
        assertThat(good.code()).as(good.err()).isZero();
        Result paused = withoutFlags(file.formatted("false"));
        assertThat(paused.code()).as(paused.err()).isEqualTo(5);
        assertThat(paused.err()).contains("update of service s_web paused").doesNotContain("rolled back");
    }

    private static Result withoutFlags(String file) throws IOException {
        return manager.osmia("stack deploy -c " + Files.writeString(dir.resolve("stack.yml"), PROCESS + file) + " s");
    }

    @Test
    void theLauncherHasTheBundleAndSoHasTheShellOfTheNode() throws Exception {
        Path file = Files.writeString(dir.resolve("stack.yml"),
                PROCESS + "services: {idle: {<<: *process, deploy: {replicas: 0}}}");

        assertThat(manager.node.cli("stack", "deploy", "--detach", "-c", file.toString(), "s").out())
                .contains("service s_idle created");
        assertThat(manager.node.cli("shell", "stack export s").out()).contains("image: osmia/host");
    }

    @Test
    void exportNamesTheSettingsThatAFileCannotExpress() throws Exception {
        deploy("", "services: {job: {<<: *process, command: 'true', deploy: {mode: replicated-job, replicas: 2}}}");
        manager.succeed("service update s_job --max-concurrent 1");

        assertThat(manager.succeed("stack export s").err()).contains("s_job",
                "cannot express its replicated_job.max_concurrent");
    }
}
