package io.osmia.itests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Containers;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A manager with Docker and a worker with Podman run images of a registry that demands a password. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ImagesIT {

    private static final String SLEEPS = " --mode global --command sleep --args 1000 --stop-signal KILL"
            + " --restart-delay 200ms --update-parallelism 0 --rollback-parallelism 0";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<PrivateEngine> engines = new ArrayList<>();
    private PrivateRegistry registry;
    private Node manager;
    private byte[] busybox;

    @BeforeEach
    void start() throws Exception {
        registry = opened(PrivateRegistry.withPassword(dir.resolve("registry")));
        engines.add(opened(PrivateDocker.start()));
        engines.add(opened(PrivatePodman.start()));
        for (PrivateEngine engine : engines) {
            registry.serve(engine);
        }
        busybox = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
        Cluster cluster = opened(Cluster.in(dir));
        configure("manager", engines.getFirst().socket(), dir.resolve("none"));
        configure("worker", dir.resolve("none"), engines.getLast().socket());
        manager = cluster.found("manager", "--executor", "docker");
        cluster.joinWorker("worker", "--executor", "podman");
    }

    private <T extends AutoCloseable> T opened(T one) {
        open.addFirst(one);
        return one;
    }

    private void configure(String node, Path docker, Path podman) throws IOException {
        Path conf = Files.createDirectories(dir.resolve(node).resolve("conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"), "host = unix://" + docker + "\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"), "socket = " + podman + "\n");
    }

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @Test
    void privateImagesRunAndStayAtTheirDigest() throws Exception {
        String app = registry.address() + "/app";
        String first = registry.images().push("app", busybox, "1");
        osmia(PrivateRegistry.PASSWORD, "registry login -u anna --password-stdin " + registry.address());
        osmia("", "service create --name web --log-driver json-file --log-opt max-size=1m --log-opt max-file=3 --image "
                + app + SLEEPS);
        awaitVersion("web", app + ":latest@" + first, "1");
        assertThat(osmia("", "service top web").lines().skip(2)).as("the usage with both engines").hasSize(2)
                .allMatch(line -> line.matches(".* [0-9.]+ % +[0-9.]+ [KM]iB .*"));

        registry.images().push("app", busybox, "2");
        List<String> before = manager.running().stream().map(Task::getId).toList();
        osmia("", "service update web --force");
        LoadedNode.await("the tasks are replaced",
                () -> manager.running().stream().noneMatch(task -> before.contains(task.getId())));
        awaitVersion("web", app + ":latest@" + first, "1");

        String third = registry.images().push("app", busybox, "3");
        registry.changePassword();
        osmia(PrivateRegistry.NEXT_PASSWORD, "registry login -u anna --password-stdin " + registry.address());
        osmia("", "service update web --image " + app);
        awaitVersion("web", app + ":latest@" + third, "3");
        assertThat(manager.tasks()).noneMatch(task -> task.getSpec().getContainer().hasPullOptions());

        osmia("", "service rollback web");
        awaitVersion("web", app + ":latest@" + first, "1");

        osmia("", "registry logout " + registry.address());
        credentialsOfOneServiceAreHiddenFromViewers();
        aLocalImageRunsWithAWarning();
    }

    private void credentialsOfOneServiceAreHiddenFromViewers() throws Exception {
        String image = registry.address() + "/own";
        String digest = registry.images().push("own", busybox, "4");
        Files.writeString(dir.resolve("config.json"), "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}".formatted(
                registry.address(),
                Base64.getEncoder().encodeToString(("anna:" + PrivateRegistry.NEXT_PASSWORD).getBytes(UTF_8))));
        // Runs the installed command, because it has its own class path.
        Distribution.Result created = Distribution.run(
                Map.of("DOCKER_CONFIG", dir.toString(), "REGISTRY_AUTH_FILE", "", "SWARM_SOCKET",
                        manager.socket().toString()),
                List.of((Distribution.launcher() + " service create --name own --with-registry-auth --image " + image
                        + SLEEPS)
                        .split(" ")));
        assertThat(created.err()).isEmpty();
        awaitVersion("own", image + ":latest@" + digest, "4");

        osmia("", "cluster certificate vera " + dir.resolve("vera"));
        String asViewer = " --host " + manager.remoteAddress() + " --certificates " + dir.resolve("vera");
        for (String list : List.of("service ls --format json", "task ls --format json")) {
            assertThat(osmia("", list)).contains("registry_auth");
            assertThat(osmia("", list + asViewer)).contains(digest).doesNotContain("registry_auth");
        }
    }

    private void aLocalImageRunsWithAWarning() throws Exception {
        String image = registry.address() + "/local";
        for (PrivateEngine engine : engines) {
            engine.post("/images/" + engine.image() + "/tag?repo=" + image + "&tag=latest", "");
        }
        Distribution.Result created = run("", "service create --name local --image " + image + SLEEPS);
        assertThat(created.code()).isZero();
        assertThat(created.err()).contains("warning: image " + image + " could not be resolved", "without credentials");
        LoadedNode.await("the local image runs", () -> running("local", image).size() == engines.size());
    }

    private List<String> running(String service, String image) {
        return manager.running().stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service))
                .filter(task -> task.getSpec().getContainer().getImage().equals(image))
                .map(Task::getId)
                .toList();
    }

    /** Waits for a task on each node, and asks the engines which version their containers have. */
    private void awaitVersion(String service, String image, String version) throws IOException {
        List<String> tasks = Awaitility.await(image + " runs on both nodes")
                .atMost(Node.SOON)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> running(service, image), found -> found.size() == engines.size());
        for (PrivateEngine engine : engines) {
            Map<String, Containers.Running> live = Containers.live(engine);
            live.keySet().retainAll(tasks);
            assertThat(live).hasSize(1);
            assertThat(engine.get("/containers/" + live.values().iterator().next().id() + "/json"))
                    .contains("\"VERSION=" + version + "\"");
        }
    }

    private String osmia(String input, String line) {
        Distribution.Result result = run(input, line);
        assertThat(result.err()).as(line).isEmpty();
        assertThat(result.code()).as(line).isZero();
        return result.out();
    }

    private Distribution.Result run(String input, String line) {
        return CommandInJvm.run(input, manager.socket(), line.split(" "));
    }
}
