package io.osmia.itests.bench;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command {@code stack up} in the folder of an unchanged Compose project, whose 10 services run on dockerd. */
public final class StackUpBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 11);
    private static final List<String> IMAGES = List.of("app", "proxy", "db", "cache", "queue");

    private static final String PROJECT = """
            x-common: &common {command: sleep 100000, stop_signal: KILL, restart: unless-stopped}
            x-app: &app
              <<: *common
              image: localhost/app:${RELEASE:-latest}
              env_file: .env
              environment: {DATABASE: db, QUEUE: queue}
              depends_on: {db: {condition: service_healthy}}
            services:
              proxy:
                <<: *common
                image: localhost/proxy:1
                ports: ["8080:80"]
                volumes: ["./proxy.conf:/etc/proxy.conf:ro"]
                networks: [default, front]
                depends_on: [web, api]
              web: {<<: *app, volumes: ["uploads:/uploads"]}
              api: {<<: *app, secrets: [password]}
              admin: *app
              worker: *app
              mailer: *app
              cron: *app
              db:
                <<: *common
                image: localhost/db:1
                volumes: ["./data:/data"]
                secrets: [password]
                healthcheck: {test: "true", interval: 10s}
              cache: {<<: *common, image: "localhost/cache:1", tmpfs: /tmp}
              queue: {<<: *common, image: "localhost/queue:1", volumes: ["queue:/queue"]}
            networks: {front: {}}
            volumes: {uploads: {}, queue: {}}
            secrets: {password: {file: password}}
            """;

    private StackUpBench() {}

    public static void main(String[] arguments) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        Figures.machine();
        try (HostCluster cluster = new HostCluster(dir, 1)) {
            PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
            for (String image : IMAGES) {
                docker.post("/images/" + docker.image() + "/tag?tag=1&repo=localhost/" + image, "");
            }
            cluster.with("io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                    .withoutPodman(1).start(JoinTokens::getWorker);
            Path folder = Files.createDirectory(dir.resolve("shop"));
            Files.writeString(folder.resolve("compose.yaml"), PROJECT);
            Files.writeString(folder.resolve(".env"), "RELEASE=1\n");
            Files.writeString(folder.resolve("proxy.conf"), "listen 80;\n");
            Files.writeString(folder.resolve("password"), "secret");
            measure(cluster, folder, Map.of("DOCKER_HOST", docker.host().toString(),
                    "SWARM_SOCKET", cluster.manager().socket().toString()));
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).start().waitFor();
        }
    }

    private static void measure(HostCluster cluster, Path folder, Map<String, String> environment) throws Exception {
        up(folder, environment, "--wait");
        double commands = Figures.childrenSeconds();
        double node = Figures.processorSeconds(cluster.manager());
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            String output = up(folder, environment);
            times.add(Figures.millisSince(begin));
            assertThat(output).contains("stack shop is up to date");
        }
        Figures.print("stack up of 10 unchanged services", times, "ms");
        Figures.print("    processor time of the command", 1e3 * (Figures.childrenSeconds() - commands) / ROUNDS, "ms");
        Figures.print("    of the node", 1e3 * (Figures.processorSeconds(cluster.manager()) - node) / ROUNDS, "ms");
    }

    private static String up(Path folder, Map<String, String> environment, String... flags) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("env", "--chdir=" + folder, Distribution.launcher(), "stack", "up"));
        command.addAll(List.of(flags));
        Distribution.Result result = Distribution.run(environment, command);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }
}
