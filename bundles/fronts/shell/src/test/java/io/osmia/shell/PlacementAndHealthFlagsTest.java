package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Flags for environment files, health checks, placement preferences and rollback. */
class PlacementAndHealthFlagsTest {

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(Samples.service("webid", "web", 1));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private ServiceSpec created(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", "a", "--image", "i"));
        words.addAll(List.of(flags));
        cli.control.changes.clear();
        Cli.Result result = cli.run(words.toArray(String[]::new));
        assertThat(result.err()).isEmpty();
        return cli.control.onlyChange(CreateServiceRequest.class).getSpec();
    }

    private ServiceSpec updated(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "update", "web"));
        words.addAll(List.of(flags));
        cli.control.changes.clear();
        Cli.Result result = cli.run(words.toArray(String[]::new));
        assertThat(result.err()).isEmpty();
        return cli.control.onlyChange(UpdateServiceRequest.class).getSpec();
    }

    private String refused(String... words) {
        Cli.Result result = cli.run(words);
        assertThat(result.code()).isEqualTo(2);
        assertThat(cli.control.changes).isEmpty();
        return result.err();
    }

    private String file(byte[] content) throws IOException {
        return Files.write(cli.folder().resolve("env"), content).toString();
    }

    private String file(String content) throws IOException {
        return file(content.getBytes(StandardCharsets.UTF_8));
    }

    private static ContainerSpec container(ServiceSpec spec) {
        return spec.getTask().getContainer();
    }

    @Test
    void aFileOfVariablesIsReadAsDockerReadsIt() throws IOException {
        cli.environment.put("OWN", "mine");
        String file = file("\ufeffA=1\r\n# no\r\n\r\n  B=\"quoted\" # kept \r\nC=\r\nOWN\r\nABSENT\r\nD=x=y");
        assertThat(container(created("--env-file", file)).getEnvList())
                .containsExactly("A=1", "B=\"quoted\" # kept ", "C=", "OWN=mine", "D=x=y");
    }

    @Test
    void quotesInAValueGetAWarning() throws IOException {
        String file = file("# für\rA=\"s3cret\"\rB=für\r");
        Cli.Result result = cli.run("service", "create", "--name", "a", "--env-file", file, "i");
        assertThat(container(cli.control.onlyChange(CreateServiceRequest.class).getSpec()).getEnvList())
                .containsExactly("A=\"s3cret\"", "B=für");
        assertThat(result.err()).hasLineCount(1).contains("line 2: the quotes are part of the value of A")
                .doesNotContain("s3cret");
    }

    @Test
    void aFileInLatin1IsRefused() throws IOException {
        String file = file("A=1\nB=s3cretü\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(refused("service", "create", "--name", "a", "--image", "i", "--env-file", file))
                .contains(file + ", line 2: this is not UTF-8").doesNotContain("s3cret");
    }

    @Test
    void aFlagGoesBeforeAFile() throws IOException {
        String file = file("A=1\nB=2\nA=3\n");
        assertThat(container(created("--env", "B=4", "--env-file", file, "--env", "C=5")).getEnvList())
                .containsExactly("A=3", "B=4", "C=5");
    }

    @Test
    void aFaultInAFileIsNamedWithItsLine() throws IOException {
        String file = file("A=1\n\nexport B=2\n");
        assertThat(refused("service", "create", "--name", "a", "--image", "i", "--env-file", file))
                .startsWith("osmia: " + file + ", line 3: the name has a blank in it");
        assertThat(refused("service", "update", "web", "--env-file", file("=x")))
                .contains(", line 1: there is no name");
        assertThat(refused("service", "update", "web", "--env-file", "/nowhere/env"))
                .isEqualTo("osmia: there is no file /nowhere/env\n");
    }

    @Test
    void healthFlagsMakeACheck() {
        var health = container(created("--health-cmd", "curl -f localhost", "--health-interval", "10s",
                "--health-timeout", "2s", "--health-retries", "5", "--health-start-period", "1m",
                "--health-start-interval", "500ms"))
                .getHealthcheck();
        assertThat(health.getTestList()).containsExactly("CMD-SHELL", "curl -f localhost");
        assertThat(health.getInterval().getSeconds()).isEqualTo(10);
        assertThat(health.getTimeout().getSeconds()).isEqualTo(2);
        assertThat(health.getRetries()).isEqualTo(5);
        assertThat(health.getStartPeriod().getSeconds()).isEqualTo(60);
        assertThat(health.getStartInterval().getNanos()).isEqualTo(500_000_000);
    }

    @Test
    void aCheckIsChangedInPartsAndTurnedOff() {
        updated("--health-cmd", "true", "--health-retries", "5");
        var health = container(updated("--health-retries", "7")).getHealthcheck();
        assertThat(health.getTestList()).containsExactly("CMD-SHELL", "true");
        assertThat(health.getRetries()).isEqualTo(7);
        assertThat(container(updated("--no-healthcheck")).getHealthcheck().getTestList()).containsExactly("NONE");
        assertThat(container(updated("--health-interval", "5s")).getHealthcheck().getTestList()).isEmpty();
        cli.control.changes.clear();
        assertThat(refused("service", "update", "web", "--no-healthcheck", "--health-cmd", "x")).contains("exclude");
    }

    @Test
    void tasksAreSpreadOverALabel() {
        assertThat(created("--placement-pref", "spread=node.labels.zone", "--placement-pref",
                "spread=engine.labels.rack").getTask().getPlacement().getPreferencesList())
                .extracting(preference -> preference.getSpread().getSpreadDescriptor())
                .containsExactly("node.labels.zone", "engine.labels.rack");
        updated("--placement-pref-add", "spread=node.labels.zone");
        assertThat(cli.run("service", "inspect", "web").out()).contains("Preferences : spread=node.labels.zone");
        assertThat(updated("--placement-pref-rm", "spread=node.labels.zone").getTask().getPlacement()
                .getPreferencesCount()).isZero();
        cli.control.changes.clear();
        assertThat(refused("service", "update", "web", "--placement-pref", "spread=zone"))
                .contains("malformed placement preference 'spread=zone', write it as spread=node.labels.zone");
    }

    @Test
    void aRollbackNamesThePortsThatItOpens() {
        updated("--publish-add", "5432:5432", "--publish-add", "8080:80", "--publish-add", "9000:90");
        var open = cli.control.services.getFirst().getSpec();
        var closed = updated("--publish-rm", "90", "--publish-add", "127.0.0.1:5432:5432");
        for (String command : List.of("service rollback web", "service update web --rollback")) {
            cli.control.services.replaceAll(web -> web.toBuilder().setSpec(closed).setPreviousSpec(open).build());
            assertThat(cli.run(command.split(" ")).err()).contains("opens ports", "*:5432->5432/tcp", "*:9000->90/tcp")
                    .doesNotContain("8080");

            cli.control.services.replaceAll(web -> web.toBuilder().setSpec(open).setPreviousSpec(closed).build());
            assertThat(cli.run(command.split(" ")).err()).doesNotContain("opens ports");
        }
    }

    @Test
    void theLastUpdateIsTakenBackAndWaitedFor() {
        assertThat(cli.run("service", "rollback", "web").err()).contains("web was never updated");
        var before = cli.control.services.getFirst();
        var web = before.toBuilder().setPreviousSpec(before.getSpec());
        web.getSpecBuilder().getTaskBuilder().setForceUpdate(1);
        cli.control.services.set(0, web.build());
        cli.control.tasks.add(Samples.task("t1", before, 1, io.osmia.wire.swarmkit.TaskState.RUNNING));
        cli.meanwhile = () -> cli.control.services.replaceAll(service -> service.toBuilder()
                .setUpdateStatus(
                        UpdateStatus.newBuilder().setState(UpdateStatus.UpdateState.ROLLBACK_COMPLETED))
                .build());
        Cli.Result result = cli.run("service", "rollback", "web", "--wait");
        assertThat(result.err()).doesNotContain("osmia:");
        assertThat(result.out()).isEqualTo("webid\n");
        assertThat(result.code()).isZero();
        assertThat(cli.control.onlyChange(UpdateServiceRequest.class).getRollback())
                .isEqualTo(UpdateServiceRequest.Rollback.PREVIOUS);
        assertThat(cli.control.services.getFirst().getSpec()).isEqualTo(before.getSpec());
    }
}
