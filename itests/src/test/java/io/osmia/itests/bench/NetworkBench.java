package io.osmia.itests.bench;

import com.google.protobuf.util.Timestamps;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Load;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Networks of services between machines that are network namespaces of this one. Throughput and new connections are compared with a
 * direct way in the same run. Also measures how soon another node knows a new task and a changed service, and how much processor time a
 * node needs when nothing changes. Prints medians.
 */
public final class NetworkBench {

    private static final List<String> PARTS =
            List.of("throughput", "connections", "tasks", "update", "staged", "wireguard", "services");

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 7);
    private static final int SERVICES = Integer.getInteger("osmia.bench.services", 1000);

    /** Number of tasks on a node; each task has its own nftables tables. */
    private static final int TASKS = 10;

    private static final int REQUESTS = 100_000;
    private static final int IDLE_SECONDS = 130;

    /** A Perl server that reads everything a client sends, and answers with one byte. */
    static final String SINK =
            "my $s = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 100, ReuseAddr => 1) or die; $| = 1;"
                    + " print qq(up\\n); while (my $c = $s->accept) { while (sysread($c, my $b, 1 << 18)) {} syswrite($c, 'x') }";

    /** A Perl client that sends for a second, and prints the throughput in gigabits per second. */
    static final String FLOOD =
            "use Time::HiRes 'time'; my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or die $!;"
                    + " my $b = 'x' x (1 << 17); my $t = time; my $n = 0; while (time < $t + 1) { $n += syswrite($s, $b) }"
                    + " $s->shutdown(1); sysread($s, $b, 1) or die; print $n * 8e-9 / (time - $t)";

    /** A Perl server that sends one byte to each client. */
    static final String GREETER =
            "my $s = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 1000, ReuseAddr => 1) or die; $| = 1;"
                    + " print qq(up\\n); while (my $c = $s->accept) { syswrite($c, 'x'); close $c }";

    /**
     * A Perl client that connects from four processes at once, and prints the connections per second. Connections end
     * with a reset, so no socket stays in TIME_WAIT.
     */
    static final String KNOCK =
            "use Time::HiRes 'time'; my $t = time; for (1 .. 4) { next if fork; for (1 .. 1000) {"
                    + " my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or die $!; sysread($s, my $b, 1) or die;"
                    + " setsockopt($s, SOL_SOCKET, SO_LINGER, pack('ii', 1, 0)); close $s } exit }"
                    + " while (wait > 0) { die if $? } print 4000 / (time - $t)";

    /**
     * A Perl server that reads a name from each client, connects to that name until it succeeds, and answers with the
     * time of the success.
     */
    private static final String SEEKER =
            "use Time::HiRes 'time'; my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 10, ReuseAddr => 1) or die;"
                    + " while (my $c = $s->accept) { my $n = <$c>; chomp $n;"
                    + " select(undef, undef, undef, 0.002) until IO::Socket::INET->new(PeerAddr => qq($n:80), Timeout => 1);"
                    + " printf $c '%.3f', time; close $c }";

    private static final String TELL =
            "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0]) or die $!; print $s qq($ARGV[1]\\n); print <$s>";

    /** A shell script that waits until the rules of a task refuse connections to a virtual address. */
    private static final String REFUSED = "while :; do if nft get element ip osm_vip idle \"{ $0 }\"; then"
            + " date +%s.%N >&3; exit; fi; test $begun || echo begun >&3; begun=1; done 3>&1 >/dev/null 2>&1";

    private final HostCluster cluster;

    private NetworkBench(HostCluster cluster) {
        this.cluster = cluster;
    }

    /** @param parts what to measure; all of it by default */
    public static void main(String[] parts) throws Exception {
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        Figures.machine();
        try (HostCluster cluster = new HostCluster(dir, 3)) {
            cluster.withoutWireGuard().start(JoinTokens::getWorker);
            NetworkBench bench = new NetworkBench(cluster);
            for (String part : parts.length == 0 ? PARTS : List.of(parts)) {
                switch (part) {
                    case "throughput" -> bench.throughput();
                    case "connections" -> bench.connections();
                    case "tasks" -> bench.tasks();
                    case "update" -> bench.update();
                    case "staged" -> bench.stagedUpdates();
                    case "wireguard" -> bench.wireguard();
                    case "services" -> bench.services();
                    default -> throw new IllegalArgumentException("no part " + part + "; there are " + PARTS);
                }
            }
        }
        Figures.machine();
    }

    private void throughput() throws Exception {
        cluster.osmia("network", "create", "wide");
        Task near = task("near", "wide", 2);
        Task far = task("far", "wide", 3);
        Process plain = serve(cluster.hosts().node(3), SINK, "9000");
        Process remote = serve(inside(far), SINK, "9000");
        try {
            List<Double> link = new ArrayList<>();
            List<Double> overlay = new ArrayList<>();
            List<Double> virtual = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                link.add(number(cluster.hosts().node(2), FLOOD, cluster.hosts().address(3) + ":9000"));
                overlay.add(number(inside(near), FLOOD, HostCluster.address(far) + ":9000"));
                virtual.add(number(inside(near), FLOOD, virtualAddress(far) + ":9000"));
            }
            Figures.print("between two machines", link, "Gbit/s");
            Figures.print("between two tasks on them", overlay, "Gbit/s");
            Figures.print("the same through a virtual address", virtual, "Gbit/s");
            ratio("tasks to machines", overlay, link);
            ratio("virtual address to direct", virtual, overlay);
        } finally {
            plain.destroyForcibly();
            remote.destroyForcibly();
        }
    }

    private void connections() throws Exception {
        cluster.osmia("network", "create", "busy");
        Task near = task("client", "busy", 2);
        Task far = task("server", "busy", 3, "--publish", "8080:9001");
        Process server = serve(inside(far), GREETER, "9001");
        try {
            List<String> outside = cluster.hosts().node(cluster.hosts().client());
            String published = cluster.hosts().address(2) + ":8080";
            HostCluster.await("the port is open", () -> !output(outside, TELL, published, "").isEmpty());
            List<Double> direct = new ArrayList<>();
            List<Double> mesh = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                direct.add(number(inside(near), KNOCK, HostCluster.address(far) + ":9001"));
                mesh.add(number(outside, KNOCK, published));
            }
            Figures.print("new connections from task to task", direct, "/s");
            Figures.print("from outside, through another node", mesh, "/s");
            ratio("published port to direct", mesh, direct);
        } finally {
            server.destroyForcibly();
        }
    }

    /** Compares two tasks under {@code --wireguard} with a WireGuard tunnel between their machines alone. */
    private void wireguard() throws Exception {
        cluster.osmia("cluster", "update", "--wireguard");
        cluster.osmia("network", "create", "tunnelled");
        List<String> near = inside(task("here", "tunnelled", 2));
        Task far = task("there", "tunnelled", 3);
        String bare = bareTunnel();
        List<Process> servers = new ArrayList<>();
        try {
            for (List<String> place : List.of(cluster.hosts().node(3), inside(far))) {
                servers.add(serve(place, SINK, "9010"));
                servers.add(serve(place, GREETER, "9011"));
            }
            HostCluster.await("the tunnel is up",
                    () -> !output(near, TELL, HostCluster.address(far) + ":9011", "").isEmpty());
            record Row(String what, String client, String port, String unit) {}
            for (Row row : List.of(new Row("throughput", FLOOD, ":9010", "Gbit/s"),
                    new Row("new connections", KNOCK, ":9011", "/s"))) {
                List<Double> machines = new ArrayList<>();
                List<Double> tasks = new ArrayList<>();
                for (int round = 0; round < ROUNDS; round++) {
                    machines.add(number(cluster.hosts().node(2), row.client(), bare + row.port()));
                    tasks.add(number(near, row.client(), HostCluster.address(far) + row.port()));
                }
                Figures.print(row.what() + ", bare WireGuard", machines, row.unit());
                Figures.print(row.what() + ", tasks with --wireguard", tasks, row.unit());
                ratio("tasks to bare WireGuard", tasks, machines);
            }
        } finally {
            servers.forEach(Process::destroyForcibly);
        }
        cluster.osmia("cluster", "update", "--wireguard=false");
    }

    /** Connects the second machine to the third, and returns the address of that end. */
    private String bareTunnel() throws Exception {
        String device = "wg" + ProcessHandle.current().pid() + "-";
        List<String> keys = new ArrayList<>();
        for (int host = 2; host <= 3; host++) {
            keys.add(cluster.hosts().sh(host, """
                    ip link add %1$s type wireguard ||
                        WG_I_PREFER_BUGGY_USERSPACE_TO_POLISHED_KMOD=1 setsid wireguard-go %1$s >/dev/null 2>&1
                    wg genkey | wg set %1$s listen-port 51830 private-key /dev/stdin
                    ip addr add 192.168.77.%2$d/24 dev %1$s
                    ip link set %1$s up
                    wg show %1$s public-key
                    """.formatted(device + host, host)));
        }
        String peer = "wg set %s peer %s endpoint %s:51830 allowed-ips 192.168.77.0/24";
        cluster.hosts().sh(2, peer.formatted(device + 2, keys.getLast(), cluster.hosts().address(3)));
        cluster.hosts().sh(3, peer.formatted(device + 3, keys.getFirst(), cluster.hosts().address(2)));
        return "192.168.77.3";
    }

    private void tasks() throws Exception {
        cluster.osmia("network", "create", "--internal", "fresh");
        cluster.service("seeker", SEEKER, "--network", "fresh", "--constraint", "node.hostname==n2");
        cluster.awaitRunning("seeker", 1);
        String seeker = HostCluster.address(cluster.running("seeker").getFirst()) + ":80";
        List<Double> seconds = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            String name = "fresh-" + round;
            Process asked = start(inside(cluster.running("seeker").getFirst()), TELL, seeker, name);
            cluster.service(name, GREETER.replace("$ARGV[0]", "80"), "--network", "fresh", "--constraint",
                    "node.hostname==n3");
            double reached = Double.parseDouble(read(asked));
            cluster.awaitRunning(name, 1);
            Task task = cluster.running(name).getFirst();
            if (round > 0) { // the first round is a warm-up
                seconds.add(reached - Timestamps.toMillis(task.getStatus().getTimestamp()) / 1e3);
            }
        }
        Figures.print("new task, from RUNNING until reached by name", seconds, "s");
    }

    /** Replaces the tasks of a service again and again under clients at full speed, while a process for each processor spins. */
    private void update() throws Exception {
        Load.service(cluster, "updated", 8070);
        List<Process> spinning = new ArrayList<>();
        String[] servers = IntStream.rangeClosed(1, 3).mapToObj(host -> cluster.hosts().address(host) + ":8070")
                .toArray(String[]::new);
        long answers = 0;
        int updates = 0;
        List<String> failures = new ArrayList<>();
        try {
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                spinning.add(start(List.of(), "alarm 1800; 1 while 1"));
            }
            for (; updates < ROUNDS || (answers < REQUESTS && updates < 100); updates++) {
                try (Load load = new Load(cluster.hosts(), 3, servers)) {
                    Load.update(cluster, "updated");
                    Load.Result result = load.end();
                    answers += result.answers();
                    failures.addAll(result.failures());
                }
            }
        } finally {
            spinning.forEach(Process::destroyForcibly);
        }
        System.out.printf("%d updates under load: %d requests answered, %d lost %s%n", updates, answers,
                failures.size(),
                failures.stream().distinct().toList());
    }

    /** Repeats canary, blue-green, their rollbacks, a drain and a rebalance under clients at full speed. */
    private void stagedUpdates() throws Exception {
        Load.service(cluster, "staged", 8073);
        String[] servers = IntStream.rangeClosed(1, 3).mapToObj(host -> cluster.hosts().address(host) + ":8073")
                .toArray(String[]::new);
        long answers = 0;
        int rounds = 0;
        List<String> failures = new ArrayList<>();
        for (; rounds == 0 || (answers < REQUESTS && rounds < 100); rounds++) {
            try (Load load = new Load(cluster.hosts(), 3, servers)) {
                stagedUpdate();
                Load.Result result = load.end();
                answers += result.answers();
                failures.addAll(result.failures());
            }
        }
        System.out.printf(
                "%d rounds of canary, blue-green, rollback, drain and rebalance: %d requests answered, %d lost %s%n",
                rounds, answers, failures.size(), failures.stream().distinct().toList());
    }

    private void stagedUpdate() throws Exception {
        for (String command : List.of(
                "service update staged --force --update-order start-first --update-canary 1 --update-monitor 1s",
                "service rollback staged",
                "service update staged --force --update-order start-first --update-canary 1 --update-monitor 1s",
                "service promote staged",
                "service update staged --force --update-canary= --update-order blue-green",
                "service promote staged",
                "service rollback staged",
                "service update staged --force --update-canary= --update-order blue-green --update-keep-old 1s",
                "service promote staged",
                "node drain n2 n3")) {
            run(command + " --wait");
        }
        run("node activate n2 n3");
        HostCluster.await("the old set has stopped", () -> cluster.running("staged").size() == 2);
        if (!run("service rebalance staged --wait").contains("staged")) {
            throw new IllegalStateException("the rebalance has moved no task");
        }
    }

    private String run(String command) {
        Distribution.Result result = cluster.manager().cli(command.split(" "));
        if (result.code() != 0) {
            throw new IllegalStateException(command + ": " + result.err());
        }
        return result.out();
    }

    private void services() throws Exception {
        String network = cluster.osmia("network", "create", "--subnet", "10.200.0.0/16", "many");
        cluster.service("watch", "sleep", "--network", "many", "--constraint", "node.hostname==n2", "--replicas",
                String.valueOf(TASKS));
        List<Service> changing = new ArrayList<>();
        for (int i = 0; i < SERVICES; i++) {
            ServiceSpec.Builder spec = Services.spec("s-" + i, i <= ROUNDS ? 1 : 0, "sleep", "100000");
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==n3");
            spec.getTaskBuilder().addNetworksBuilder().setTarget(network);
            Service service = cluster.manager().control()
                    .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                    .getService();
            if (i <= ROUNDS) {
                changing.add(service);
            }
        }
        cluster.awaitRunning("watch", TASKS);
        for (Service service : changing) {
            cluster.awaitRunning(service.getSpec().getAnnotations().getName(), 1);
        }
        // Rules are written in the order of the task ids, so the task with the highest id gets them last.
        Task last = cluster.running("watch").stream().max(Comparator.comparing(Task::getId)).orElseThrow();
        List<Double> seconds = new ArrayList<>();
        for (Service service : changing) {
            seconds.add(change(service.getId(), last));
        }
        Figures.print("one service of " + SERVICES + " changed, until in all tables",
                seconds.subList(1, seconds.size()), "s");
        idle();
    }

    /** Seconds from the change of a service until the tables of a task on another node have it. */
    private double change(String id, Task watching) throws Exception {
        Service service = cluster.manager().control()
                .getService(GetServiceRequest.newBuilder().setServiceId(id).build())
                .getService();
        ServiceSpec.Builder none = service.getSpec().toBuilder();
        none.getReplicatedBuilder().setReplicas(0);
        List<String> command = new ArrayList<>(inside(watching));
        command.addAll(List.of("sh", "-c", REFUSED, virtualAddress(service)));
        Process refused = new ProcessBuilder(command).start();
        BufferedReader said = refused.inputReader();
        if (!"begun".equals(said.readLine())) {
            throw new IllegalStateException("the service has no task: " + service);
        }
        double begun = System.currentTimeMillis() / 1e3;
        cluster.manager().control().updateService(UpdateServiceRequest.newBuilder()
                .setServiceId(id)
                .setServiceVersion(service.getMeta().getVersion())
                .setSpec(none)
                .build());
        return Double.parseDouble(said.readLine()) - begun;
    }

    /** Measures an idle node for long enough to include two of the checks of its tables, which run once a minute. */
    private void idle() throws Exception {
        double manager = processorSeconds(cluster.on(1));
        double worker = processorSeconds(cluster.on(2));
        Thread.sleep(IDLE_SECONDS * 1000L);
        double percent = 100.0 / IDLE_SECONDS;
        Figures.print("manager when nothing changes", (processorSeconds(cluster.on(1)) - manager) * percent,
                "% of a core");
        Figures.print("worker when nothing changes", (processorSeconds(cluster.on(2)) - worker) * percent,
                "% of a core");
    }

    /** Processor time of the node and of the programs that it has run, in seconds. */
    private static double processorSeconds(Node node) throws IOException {
        String stat = Files.readString(Path.of("/proc", node.process().pid() + "", "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0
                + Figures.processorSeconds(node);
    }

    /** Starts a service with one task, which only sleeps. */
    private Task task(String name, String network, int host, String... flags) throws Exception {
        List<String> all = new ArrayList<>(List.of(flags));
        all.addAll(List.of("--network", network, "--constraint", "node.hostname==n" + host));
        cluster.service(name, "sleep", all.toArray(String[]::new));
        cluster.awaitRunning(name, 1);
        return cluster.running(name).getFirst();
    }

    private String virtualAddress(Task task) {
        return virtualAddress(cluster.manager().control()
                .getService(GetServiceRequest.newBuilder().setServiceId(task.getServiceId()).build())
                .getService());
    }

    private static String virtualAddress(Service service) {
        return Subnet.withoutBits(service.getEndpoint().getVirtualIps(0).getAddr());
    }

    /** The command prefix that runs a program in the network namespace of a task. */
    private List<String> inside(Task task) {
        List<String> command = new ArrayList<>(cluster.hosts().node(cluster.hostOf(task)));
        command.addAll(List.of("nsenter", "--net=/run/netns/osm-t-" + task.getId()));
        return command;
    }

    private static Process start(List<String> place, String program, String... words) throws IOException {
        List<String> command = new ArrayList<>(place);
        command.addAll(List.of("perl", "-MIO::Socket", "-e", program));
        command.addAll(List.of(words));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static Process serve(List<String> place, String program, String port) throws IOException {
        Process server = start(place, program, port);
        if (!"up".equals(server.inputReader().readLine())) {
            throw new IOException("no server at port " + port);
        }
        return server;
    }

    private static String read(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }

    private static String output(List<String> place, String program, String... words) throws IOException {
        return read(start(place, program, words));
    }

    static double number(List<String> place, String program, String word) throws IOException {
        return Double.parseDouble(output(place, program, word));
    }

    static void ratio(String what, List<Double> values, List<Double> others) {
        Figures.print("ratio of the medians, " + what, median(values) / median(others), "");
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
