package io.osmia.itests.bench;

import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.Node;
import io.osmia.itests.peers.Dockerd;
import io.osmia.itests.peers.Namespace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * The Docker API of a node beside that of dockerd in swarm mode: the same clients, in turns, in one run. A constraint keeps
 * all tasks pending, so that no container is measured.
 */
public final class DockerApiBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 9);
    private static final int SERVICES = Integer.getInteger("osmia.bench.services", 1_000);
    private static final int REPLICAS = 10;
    private static final int STACK_SERVICES = 50;
    private static final int WARMING_DEPLOYMENTS = 100;
    private static final int LISTS_AT_ONCE = 8;
    private static final int MANY_TASKS = 100 * SERVICES;
    private static final String SERVICE = """
            {"Name": "%s", "Labels": {"tier": "web"}, "Mode": {"Replicated": {"Replicas": %d}}, "TaskTemplate": {
             "ContainerSpec": {"Image": "localhost/app:1", "Args": ["serve"], "Env": ["PORT=80", "MODE=production"]},
             "Placement": {"Constraints": ["node.labels.nowhere==true"]}}}""";

    private interface Work {
        void on(DockerHost host) throws Exception;
    }

    private final DockerHost dockerd;
    private final DockerHost osmia;

    private DockerApiBench(DockerHost dockerd, DockerHost osmia) {
        this.dockerd = dockerd;
        this.osmia = osmia;
    }

    public static void main(String[] args) throws Exception {
        // Both keep their logs on the same disk; the sockets of dockerd need a short path.
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        Path conf = Files.createDirectories(dir.resolve("n/conf"));
        for (String engine : List.of("docker", "podman")) {
            Files.writeString(conf.resolve("io.osmia.executor." + engine + ".cfg"), "enabled = false\n");
        }
        Figures.machine();
        try (Namespace one = Namespace.open();
                Namespace other = Namespace.open();
                Node node = new Node(dir.resolve("n")).by(other.apart()).start()) {
            DockerHost osmia = DockerHost.of(node);
            try (Dockerd _ = Dockerd.start(Files.createDirectory(dir.resolve("d")), one.apart())) {
                DockerApiBench bench = new DockerApiBench(new DockerHost(dir.resolve("d/docker.sock")), osmia);
                bench.deploy(dir.resolve("stack.yml"), node);
                bench.lists();
            }
            manyTasks(osmia, node.process());
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
        Figures.machine();
    }

    private void deploy(Path file, Node node) throws Exception {
        Files.writeString(file, IntStream.range(0, STACK_SERVICES)
                .mapToObj(i -> "  s" + i
                        + ": {image: 'localhost/app:1', deploy: {placement: {constraints: [node.labels.nowhere==true]}}}\n")
                .collect(Collectors.joining("", "version: '3.8'\nservices:\n", "")));
        String deploy = "stack deploy --resolve-image never -c " + file + " shop";
        Work remove = host -> {
            // dockerd may refuse to remove the network until it has seen the end of the services.
            host.sh("docker stack rm shop || docker stack rm shop");
            awaitTasks(host, "", 0);
        };
        compare("docker stack deploy, new node", host -> host.sh("docker " + deploy), remove);
        for (int i = 0; i < WARMING_DEPLOYMENTS; i++) {
            osmia.sh("docker " + deploy + " && docker stack rm shop");
        }
        compare("docker stack deploy, warm", host -> host.sh("docker " + deploy), remove);
        Figures.print("private memory after these deployments", Figures.privateMegabytes(node.process().toHandle()),
                "MB");
        Thread.sleep(Duration.ofSeconds(Integer.getInteger("osmia.bench.settle", 150)));
        Figures.print("private memory after a pause", Figures.privateMegabytes(node.process().toHandle()), "MB");
        Figures.print("live heap", Jcmd.liveBytes(node.process()) / 1048576.0, "MB");
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            Distribution.Result result = node.installedCli((deploy + " --detach").split(" "));
            millis.add(Figures.millisSince(begin));
            if (result.code() != 0) {
                throw new IOException(result.err());
            }
            remove.on(osmia);
        }
        Figures.print("osmia stack deploy, warm", millis, "ms");
    }

    private void lists() throws Exception {
        for (DockerHost host : List.of(dockerd, osmia)) {
            create(host, "web", REPLICAS);
            awaitTasks(host, "", SERVICES * REPLICAS);
        }
        compare("docker service ls, " + SERVICES + " services", host -> host.sh("docker service ls"), _ -> {});
        compare("GET /services?status=true", host -> read(host, "/services?status=true"), _ -> {});
        compare("GET /tasks, " + SERVICES * REPLICAS + " tasks", host -> read(host, "/tasks"), _ -> {});
    }

    /** Times the work on both servers in turns. The first round on each server is not counted. */
    private void compare(String what, Work work, Work afterwards) throws Exception {
        Map<DockerHost, List<Double>> millis = Map.of(dockerd, new ArrayList<>(), osmia, new ArrayList<>());
        for (int round = 0; round <= ROUNDS; round++) {
            for (DockerHost host : List.of(dockerd, osmia)) {
                long begin = System.nanoTime();
                work.on(host);
                if (round > 0) {
                    Objects.requireNonNull(millis.get(host)).add(Figures.millisSince(begin));
                }
                afterwards.on(host);
            }
        }
        Figures.print(what + ", dockerd", Objects.requireNonNull(millis.get(dockerd)), "ms");
        Figures.print(what + ", Osmia", Objects.requireNonNull(millis.get(osmia)), "ms");
    }

    /** Measures a list of many tasks. Clients that stop reading halfway show how much memory an open list holds. */
    private static void manyTasks(DockerHost osmia, Process node) throws Exception {
        int replicas = MANY_TASKS / SERVICES - REPLICAS;
        create(osmia, "more", replicas);
        awaitTasks(osmia, "?filters=%7B%22service%22:%5B%22more" + (SERVICES - 1) + "%22%5D%7D", replicas);
        long begin = System.nanoTime();
        long bytes = read(osmia, "/tasks");
        Figures.print("GET /tasks, " + MANY_TASKS + " tasks, " + (bytes >> 20) + " MiB", Figures.millisSince(begin),
                "ms");
        double before = liveMegabytes(node);
        List<InputStream> lists = new ArrayList<>();
        for (int i = 0; i < LISTS_AT_ONCE; i++) {
            lists.add(osmia.open("GET", "/tasks", new byte[0]));
            lists.getLast().skipNBytes(bytes / 2);
        }
        Figures.print("live heap for each such list in progress", (liveMegabytes(node) - before) / LISTS_AT_ONCE,
                "MiB");
        for (InputStream list : lists) {
            list.close();
        }
    }

    private static double liveMegabytes(Process node) throws Exception {
        String total = Distribution.run(Map.of(), List.of(
                Path.of(System.getProperty("java.home"), "bin/jcmd").toString(), Long.toString(node.pid()),
                "GC.class_histogram")).lines().getLast();
        return Double.parseDouble(total.substring(total.lastIndexOf(' ') + 1)) / (1 << 20);
    }

    private static void create(DockerHost host, String prefix, int replicas) throws IOException {
        for (int i = 0; i < SERVICES; i++) {
            DockerHost.Answer answer = host.call("POST", "/services/create", SERVICE.formatted(prefix + i, replicas));
            if (answer.status() != 201) {
                throw new IOException(answer.body());
            }
        }
    }

    private static long read(DockerHost host, String path) throws IOException {
        try (InputStream in = host.open("GET", path, new byte[0])) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Waits until the query finds exactly this number of tasks, and the scheduler has seen them all. */
    private static void awaitTasks(DockerHost host, String query, int count) {
        Awaitility.await().atMost(Duration.ofMinutes(10)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    String tasks = host.call("GET", "/tasks" + query, "").body();
                    return count == 0
                            ? tasks.strip().equals("[]")
                            : Pattern.compile("no suitable node").matcher(tasks).results().count() == count;
                });
    }
}
