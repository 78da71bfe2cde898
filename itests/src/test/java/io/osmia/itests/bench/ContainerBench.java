package io.osmia.itests.bench;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Real containers under swarm mode and under Osmia, one after the other on machines of the same kind. Both get the same requests of
 * Docker's API, and each time ends with the engine's own event. A user's node is mostly in its first round, so that is repeated on new nodes.
 * Further new nodes are filled with 100 tasks.
 */
public final class ContainerBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 3);
    private static final int NEW_NODES = Integer.getInteger("osmia.bench.nodes", 5);
    private static final int TASKS = Integer.getInteger("osmia.bench.containers", 30);
    private static final int FULL = 100;
    private static final int LISTINGS = 5;
    private static final int HOSTS = Integer.getInteger("osmia.bench.hosts", 1);
    private static final Duration SETTLE = Duration.ofSeconds(Integer.getInteger("osmia.bench.settle", 600));
    private static final Duration IDLE = Duration.ofSeconds(Integer.getInteger("osmia.bench.seconds", 60));

    /** Swarm mode needs a kernel with IPVS for {@code vip}. */
    private static final String ENDPOINTS = System.getProperty("osmia.bench.endpoints", "dnsrr");

    private static final String NETWORK = "{\"Target\": \"bench\"}";
    private static final String SERVICE = """
            {"Name": "%s", "Mode": {"Replicated": {"Replicas": %d}}, "EndpointSpec": {"Mode": "%s"},
             "UpdateConfig": {"Parallelism": 10}, "TaskTemplate": {"Networks": [%s], "ForceUpdate": %d, "RestartPolicy": {"Delay": 1},
             "ContainerSpec": {"Image": "%s", "Command": ["sleep", "100000"], "StopSignal": "SIGKILL"}}}""";

    /** @param listing the command that lists the services */
    private record Front(DockerHost api, Figures.Work listing) {}

    private record Row(String what, String unit) {}

    private interface Scenario {
        void run(ContainerBench bench) throws Exception;
    }

    private final DockerHost api;
    private final Figures.Work listing;
    private final List<PrivateEngine> engines;
    private final TaskEvents events;
    private final Daemons daemons;
    private final Map<Row, List<Double>> rows;
    private String rowSuffix = ", first round";

    private ContainerBench(Front front, List<PrivateEngine> engines, TaskEvents events, Daemons daemons,
            Map<Row, List<Double>> rows) {
        this.rows = rows;
        this.api = front.api();
        this.listing = front.listing();
        this.engines = engines;
        this.events = events;
        this.daemons = daemons;
    }

    /** @param args some of swarm, docker and podman, with commas between them; the last two are Osmia on that engine */
    public static void main(String[] args) throws Exception {
        Figures.machine();
        Map<String, Map<Row, List<Double>>> results = new LinkedHashMap<>();
        for (int node = 1; node <= NEW_NODES; node++) {
            for (String part : (args.length == 0 ? "swarm,docker,podman" : args[0]).split(",", -1)) {
                System.out.println("-- " + part + ", hosts: " + HOSTS + ", run " + node);
                Map<Row, List<Double>> rows = results.computeIfAbsent(part, _ -> new LinkedHashMap<>());
                int laterRounds = node == NEW_NODES ? ROUNDS : 0;
                onNewNodes(part, rows, ContainerBench::fill);
                onNewNodes(part, rows, bench -> bench.rounds(laterRounds));
            }
        }
        results.forEach((part, rows) -> {
            System.out.println("-- " + part);
            rows.forEach((row, values) -> Figures.print(row.what(), values, row.unit()));
        });
    }

    private static void onNewNodes(String part, Map<Row, List<Double>> rows, Scenario scenario) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        try (HostCluster cluster = new HostCluster(dir, HOSTS)) {
            List<PrivateEngine> engines = new ArrayList<>();
            for (int host = 1; host <= HOSTS; host++) {
                engines.add(cluster.own(engine(part, cluster.hosts().node(host))));
            }
            Front front = part.equals("swarm") ? swarm(cluster, engines) : osmia(cluster, engines);
            try (TaskEvents events = new TaskEvents(engines)) {
                ContainerBench bench = new ContainerBench(front, engines, events, new Daemons(cluster.hosts()), rows);
                bench.call("POST", "/networks/create", "{\"Name\": \"bench\", \"Driver\": \"overlay\"}");
                scenario.run(bench);
            }
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
    }

    private static PrivateEngine engine(String part, List<String> machine) throws Exception {
        return switch (part) {
            case "swarm" -> PrivateDocker.startForSwarm(machine);
            case "docker" -> PrivateDocker.startOn(machine);
            case "podman" -> PrivatePodman.startOn(machine);
            default -> throw new IllegalArgumentException("'" + part + "' is not swarm, docker or podman");
        };
    }

    private static Front swarm(HostCluster cluster, List<PrivateEngine> engines) throws Exception {
        DockerHost manager = new DockerHost(engines.getFirst().socket());
        String address = cluster.hosts().address(1);
        manager.sh("docker swarm init --default-addr-pool 10.200.0.0/16 --advertise-addr " + address);
        String token = manager.sh("docker swarm join-token -q worker");
        for (PrivateEngine worker : engines.subList(1, HOSTS)) {
            new DockerHost(worker.socket()).sh("docker swarm join --token " + token + " " + address);
        }
        return new Front(manager, () -> manager.sh("docker service ls"));
    }

    private static Front osmia(HostCluster cluster, List<PrivateEngine> engines) throws IOException {
        for (int host = 1; host <= HOSTS; host++) {
            switch (engines.get(host - 1)) {
                case PrivateDocker docker -> cluster.withoutPodman(host)
                        .with(host, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n");
                case PrivatePodman podman -> cluster.withoutDocker(host)
                        .with(host, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n");
            }
        }
        Node manager = cluster.start(JoinTokens::getWorker).manager();
        return new Front(DockerHost.of(manager), () -> {
            Distribution.Result listed = manager.installedCli("service", "ls");
            if (listed.code() != 0) {
                throw new IOException(listed.err());
            }
        });
    }

    private void fill() throws Exception {
        rowSuffix = "";
        time("first task in a network", () -> create("first", 1, NETWORK));
        awaitRunning("first", 1);
        Map<String, Double> before = daemons.seconds();
        time((FULL - 1) + " more", () -> create("more", FULL - 1, NETWORK));
        awaitRunning("more", FULL - 1);
        daemons.seconds().forEach((program, seconds) -> add("    CPU time of " + program + " for each", "ms",
                1e3 * (seconds - before.getOrDefault(program, 0.0)) / (FULL - 1)));
        memory(FULL);
        for (int i = 0; i < LISTINGS; i++) {
            long begin = System.nanoTime();
            listing.run();
            add("a command that lists services", "ms", Figures.millisSince(begin));
        }
        remove("more");
        remove("first");
    }

    private void memory(int tasks) throws Exception {
        add("memory with " + tasks + " tasks" + rowSuffix, "MiB", daemons.proportionalMegabytes("sleep"));
    }

    private void rounds(int laterRounds) throws Exception {
        round(0);
        rowSuffix = ", later rounds";
        for (int round = 1; round <= laterRounds; round++) {
            round(round);
        }
    }

    private void round(int round) throws Exception {
        String plain = "plain" + round;
        String one = "one" + round;
        String many = "many" + round;
        time("one task starts", () -> create(plain, 1, ""));
        awaitRunning(plain, 1);
        time("it is killed and runs again", () -> kill(plain));
        remove(plain);
        time("one task starts in a network", () -> create(one, 1, NETWORK));
        awaitRunning(one, 1);
        Map<String, Double> before = daemons.seconds();
        Map<String, Double> threads = daemons.threadSeconds();
        String start = TASKS + " tasks start in a network";
        Figures.print(start + ", round " + (round + 1), time(start, () -> create(many, TASKS, NETWORK)), "s");
        awaitRunning(many, TASKS);
        memory(TASKS + 1);
        if (round == ROUNDS) {
            printGrowth("processor time of a start", before, daemons.seconds(), 1e3 / TASKS, "ms");
            printGrowth("of that, living threads of nodes", threads, daemons.threadSeconds(), 1e3 / TASKS, "ms");
            idle();
        }
        time("they are replaced, 10 at a time", () -> replace(many));
        awaitRunning(many, TASKS);
        time("they are removed", () -> remove(many));
        remove(one);
        HostCluster.await("the engines are empty", () -> containers() == 0);
    }

    private double time(String what, Figures.Work work) throws Exception {
        long begin = System.nanoTime();
        work.run();
        double seconds = Figures.millisSince(begin) / 1e3;
        add(what + rowSuffix, "s", seconds);
        return seconds;
    }

    private void add(String what, String unit, double value) {
        rows.computeIfAbsent(new Row(what, unit), _ -> new ArrayList<>()).add(value);
    }

    private String spec(String name, int replicas, String network, int version) {
        return SERVICE.formatted(name, replicas, ENDPOINTS, network, version, engines.getFirst().image());
    }

    private void create(String name, int replicas, String network) throws Exception {
        call("POST", "/services/create", spec(name, replicas, network, 0));
        events.await(name, "start", replicas);
    }

    private void kill(String name) throws Exception {
        TaskEvents.Event started = events.of(name, "start").getFirst();
        started.engine().post("/containers/" + started.container() + "/kill", "");
        events.await(name, "start", 2);
    }

    private void replace(String name) throws Exception {
        long version = GoJson.number(GoJson.member(call("GET", "/services/" + name, ""), "Version"), "Index");
        call("POST", "/services/" + name + "/update?version=" + version, spec(name, TASKS, NETWORK, 1));
        events.await(name, "start", 2 * TASKS);
    }

    private void remove(String name) throws Exception {
        call("DELETE", "/services/" + name, "");
        events.await(name, "destroy", events.of(name, "create").size());
    }

    private void awaitRunning(String name, int count) {
        HostCluster.await(name + " runs",
                () -> call("GET", "/tasks?filters=%7B%22service%22:%5B%22" + name + "%22%5D%7D", "")
                        .getAsJsonArray().asList().stream()
                        .filter(task -> GoJson.text(GoJson.member(task, "Status"), "State").equals("running"))
                        .count() == count);
    }

    private int containers() throws IOException {
        int count = 0;
        for (PrivateEngine engine : engines) {
            count += JsonParser.parseString(engine.get("/containers/json?all=1")).getAsJsonArray().size();
        }
        return count;
    }

    private void idle() throws Exception {
        Figures.print("containers for " + (TASKS + 1) + " tasks", containers(), "");
        if (IDLE.isPositive()) {
            Thread.sleep(SETTLE);
            Map<String, Double> programs = daemons.seconds();
            Map<String, Double> threads = daemons.threadSeconds();
            Thread.sleep(IDLE);
            printGrowth("idle daemons", programs, daemons.seconds(), 100.0 / IDLE.toSeconds(), "% of a core");
            printGrowth("idle threads of nodes", threads, daemons.threadSeconds(), 100.0 / IDLE.toSeconds(),
                    "% of a core");
            Figures.print("idle daemons, resident", daemons.residentMegabytes(), "MiB");
            Figures.print("idle daemons, private", daemons.privateMegabytes(), "MiB");
        }
    }

    /** Prints each part that has grown noticeably, and the sum. */
    private static void printGrowth(String what, Map<String, Double> before, Map<String, Double> after, double factor,
            String unit) {
        double sum = 0;
        for (Map.Entry<String, Double> part : after.entrySet()) {
            double growth = factor * Math.max(0, part.getValue() - before.getOrDefault(part.getKey(), 0.0));
            sum += growth;
            if (growth >= 0.01) {
                Figures.print("    " + part.getKey(), growth, unit);
            }
        }
        Figures.print(what, sum, unit);
    }

    private JsonElement call(String method, String path, String body) throws IOException {
        DockerHost.Answer answer = api.call(method, path, body);
        if (answer.status() >= 300) {
            throw new IOException(method + " " + path + ": " + answer.body());
        }
        return answer.json();
    }
}
