package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The files in {@code src/test/resources/stacks} give the same specs by {@code osmia stack deploy} and by {@code docker stack deploy}.
 * Equal task specs mean that no task is replaced. The node is paused, so no image is pulled.
 */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class StackFilesIT {

    private static final Path STACKS = Path.of("src/test/resources/stacks").toAbsolutePath();

    /** Debian's client, unless the property names another one. */
    private static final String DOCKER = System.getProperty("osmia.docker.command", "/usr/bin/docker");

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static StackNode manager;
    private static boolean oldClient;

    @BeforeAll
    static void start() throws Exception {
        Wanted.that(Files.isExecutable(Path.of(DOCKER)), "no " + DOCKER + ": install the Debian package docker.io");
        oldClient = Distribution.run(Map.of(), List.of(DOCKER, "--version")).out().contains("version 20.");
        manager = new StackNode(dir.resolve("node"));
        manager.node.start();
        manager.succeed("node update --availability pause " + manager.node.id().orElseThrow());
        manager.succeed("network create public");
        manager.succeed("secret create site-certificate " + STACKS.resolve("files/password.txt"));
        manager.succeed("config create shared-settings " + STACKS.resolve("files/site.conf"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (manager != null) {
            manager.close();
        }
    }

    @AfterEach
    void removeTheStack() {
        manager.osmia("stack rm s");
    }

    static List<String> stacks() throws IOException {
        try (Stream<Path> files = Files.list(STACKS)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".yml")).sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void eitherCommandTakesTheStackOverWithoutAChange(String name) throws Exception {
        Path override = STACKS.resolve(name.replace(".yml", ".override.yaml"));
        String files = "-c " + STACKS.resolve(name) + (Files.exists(override) ? " -c " + override : "");
        manager.succeed(deploy(files) + " --detach");
        Map<String, ServiceSpec> services = specs();
        Set<Object> others = otherObjects();

        // Version 20 needs the key 'version', merges files by other rules, and knows no jobs.
        String forDocker = oldClient && Files.exists(override) ? "-c " + merged(files) : files;
        if (!oldClient || !name.equals("jobs.yml")) {
            docker(forDocker);
            assertThat(specs()).as("services after docker has taken over").isEqualTo(services);
            manager.succeed("stack rm s");
            docker(forDocker);
            assertThat(otherObjects()).as("networks, secrets and configs").isEqualTo(others);
        }
        changesNothing(files);

        Result export = manager.succeed("stack export s");
        assertThat(export.err()).isEmpty();
        changesNothing("-c " + Files.writeString(dir.resolve("exported.yml"), export.out()));
        changesNothing(
                "-c " + Files.writeString(dir.resolve("config.yml"), manager.succeed("stack config " + files).out()));
    }

    @Test
    void aServiceWithAutoscalingKeepsReplicasThatTheFileDoesNotName() throws Exception {
        String files = "-c " + Files.writeString(dir.resolve("scaling.yml"), """
                version: '3.9'
                services:
                  web:
                    image: app
                    deploy:
                      labels: {osmia.autoscale: "min=2,max=9,cpu=70%"}
                """);
        docker(files);
        manager.succeed("service scale --detach s_web=5");

        changesNothing(files);
        docker(files);

        assertThat(specs().values()).extracting(spec -> spec.getReplicated().getReplicas()).containsExactly(5L);
        assertThat(manager.succeed("stack export s").out()).doesNotContain("replicas");
    }

    @Test
    void numbersStayAsDockerHasDeployedThem() throws Exception {
        String files = "-c " + Files.writeString(dir.resolve("numbers.yml"), """
                version: '3.9'
                services:
                  web:
                    image: app
                    environment: {RATIO: 1.50, UMASK: 022, LARGE: 10000000.0}
                    labels: {version: 1.10}
                    deploy: {labels: {version: 2.0}}
                """);
        docker(files);

        changesNothing(files);
    }

    @Test
    void aMissingVariableEmptiesNoDeployedValueAndAConvertedNumberStays() throws Exception {
        Path file = Files.writeString(dir.resolve("values.yml"), """
                services:
                  db: {image: app, environment: {PIN: '42798', URL: 'db://app:old@db', TOKEN: old}}
                """);
        manager.succeed(deploy("--detach -c " + file));

        Files.writeString(file, """
                services:
                  db: {image: app, environment: {PIN: 0123456, URL: 'db://app:${NO_PASSWORD}@db', TOKEN: }}
                """);
        assertThat(manager.node.cli(deploy("--detach -c " + file).split(" ")).err())
                .contains("the variable NO_PASSWORD is not set", "the variable TOKEN is not set")
                .doesNotContain("old@");

        Files.writeString(file, """
                services:
                  db: {image: app, environment: {PIN: 0123456, URL: 'db://app:${NO_PASSWORD:-}@db', V: 1.10}}
                """);
        assertThat(manager.succeed(deploy("--detach -c " + file)).err()).contains("PIN keeps its current value");
        assertThat(specs().get("s_db").getTask().getContainer().getEnvList())
                .containsExactly("PIN=42798", "URL=db://app:@db", "V=1.10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"internal: true", "driver_opts: {encrypted: ''}"})
    void anExistingNetworkCannotPretendToBeProtected(String protection) throws Exception {
        String services = "services: {web: {image: app}}\n";
        Path file = Files.writeString(dir.resolve("network.yml"), services);
        manager.succeed(deploy("--detach -c " + file));

        Files.writeString(file, services + "networks: {default: {" + protection + "}}");
        Result refused = manager.node.cli(deploy("--detach -c " + file).split(" "));
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("network s_default exists and is not", "another 'name'");

        Files.writeString(file, services + "networks: {default: {name: closed, " + protection + "}}");
        assertThat(manager.succeed(deploy("--detach -c " + file)).out()).contains("network closed created",
                "s_web updated");
    }

    private static String deploy(String files) {
        return "stack deploy --resolve-image never " + files + " s";
    }

    private static void changesNothing(String files) {
        Map<String, ServiceSpec> before = specs();
        Result result = manager.succeed(deploy(files) + " --detach");
        boolean jobs = before.values().stream().anyMatch(ServiceSpec::hasGlobalJob);
        assertThat(result.out()).matches(jobs ? "(service \\S+ updated\n)+" : "stack s is up to date\n");
        assertThat(result.err()).doesNotContain("keeps its present");
        assertThat(specs()).isEqualTo(before);
    }

    /** Merges the stack files into one file with the key {@code version}. */
    private static Path merged(String files) throws IOException {
        return Files.writeString(dir.resolve("merged.yml"),
                "version: '3.9'\n" + manager.succeed("stack config " + files).out());
    }

    private static void docker(String files) throws Exception {
        Result result = Distribution.run(StackNode.ENVIRONMENT,
                List.of((DOCKER + " -H unix://" + manager.node.stateDir().resolve("docker.sock") + " " + deploy(files))
                        .split(" ")));
        assertThat(result.code()).as(result.err()).isZero();
    }

    private static Map<String, ServiceSpec> specs() {
        Map<String, ServiceSpec> specs = new TreeMap<>();
        manager.services().forEach((name, service) -> specs.put(name, service.getSpec()));
        assertThat(specs).isNotEmpty();
        return specs;
    }

    private static Set<Object> otherObjects() {
        return Stream.of(manager.networks(), manager.secrets(), manager.configs()).flatMap(List::stream)
                .collect(Collectors.toSet());
    }
}
