package io.osmia.itests.bench;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.volumes.VolumeHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An image of 80 MB reaches four nodes, of which one has Podman: by {@code osmia image push}, and through a registry. Later rounds change
 * only its last layer.
 */
public final class ImageBench {

    private static final int NODES = 4;
    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 5);
    private static final int BASE_BYTES = 80_000_000;
    private static final int CHANGED_BYTES = 1_000_000;

    /** Data that compress as programs do. */
    private static final Path CONTENT = Path.of(System.getProperty("java.home"), "lib/modules");

    private final Path dir;
    private final VolumeHosts hosts;
    private final Node manager;
    private final PrivateEngine laptop;
    private final PrivateRegistry registry;
    private final Map<String, List<Double>> rows = new LinkedHashMap<>();

    private ImageBench(Path dir, VolumeHosts hosts, PrivateEngine laptop, PrivateRegistry registry) throws Exception {
        this.dir = dir;
        this.hosts = hosts;
        this.manager = hosts.start().manager();
        this.laptop = laptop;
        this.registry = registry;
    }

    public static void main(String[] args) throws Exception {
        Figures.machine();
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        try (VolumeHosts hosts = new VolumeHosts(dir, NODES);
                PrivateDocker laptop = PrivateDocker.start();
                PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"))) {
            new ImageBench(dir, hosts, laptop, registry).run();
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
    }

    private void run() throws Exception {
        List<PrivateEngine> nodes = IntStream.rangeClosed(1, NODES).mapToObj(hosts::engine).toList();
        for (PrivateEngine engine : Stream.concat(Stream.of(laptop), nodes.stream()).toList()) {
            registry.serve(engine);
            // Podman 4.3 refuses a login to a registry without TLS.
            new DockerHost(engine.socket()).sh("""
                    mkdir -p $DOCKER_CONFIG
                    echo '{"auths": {"%s": {"auth": "'$(printf %s:%s | base64)'"}}}' >$DOCKER_CONFIG/config.json"""
                    .formatted(registry.address(), PrivateRegistry.USER, PrivateRegistry.PASSWORD));
        }
        for (int round = 0; round <= ROUNDS; round++) {
            String what = round == 0 ? "the whole image, " : "a changed layer, ";
            String copied = build("localhost/copied", round);
            time(what + "image push", () -> {
                Distribution.Result push =
                        manager.installedCli("image", "push", "--engine", laptop.socket().toString(), copied);
                assertThat(push.out().lines()).as(push.err()).hasSize(NODES).allMatch(line -> line.endsWith("copied"));
            });
            String pulled = build(registry.address() + "/pulled", round);
            time(what + "push and pulls", () -> {
                new DockerHost(laptop.socket()).sh("docker push " + pulled);
                try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    for (Future<String> pull : threads.invokeAll(nodes.stream().<Callable<String>>map(
                            node -> () -> new DockerHost(node.socket()).sh("docker pull " + pulled)).toList())) {
                        pull.get();
                    }
                }
            });
        }
        rows.forEach((what, seconds) -> Figures.print(what, seconds, "s"));
    }

    private String build(String repository, int version) throws Exception {
        Path context = Files.createDirectories(dir.resolve("context"));
        Files.writeString(context.resolve("Dockerfile"), "FROM " + laptop.image() + "\nCOPY base /\nCOPY changed /\n");
        String name = repository + ":" + version;
        new DockerHost(laptop.socket()).sh("""
                cd %s; (echo %s; head -c %d %s) >base; (echo %s; head -c %d base) >changed
                DOCKER_BUILDKIT=0 docker build -t %5$s ."""
                .formatted(context, repository, BASE_BYTES, CONTENT, name, CHANGED_BYTES));
        return name;
    }

    private void time(String what, Figures.Work work) throws Exception {
        long begin = System.nanoTime();
        work.run();
        rows.computeIfAbsent(what, _ -> new ArrayList<>()).add(Figures.millisSince(begin) / 1e3);
    }
}
