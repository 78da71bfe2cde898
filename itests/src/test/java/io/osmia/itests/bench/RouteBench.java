package io.osmia.itests.bench;

import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.HttpsCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The time from a route's label to its first verified answer, on three machines. */
public final class RouteBench {

    private static final int ROUNDS = 5;

    private RouteBench() {}

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        Path base = Files.createDirectories(Path.of("target", "bench").toAbsolutePath());
        try (HttpsCluster https = new HttpsCluster(Files.createTempDirectory(base, ""))) {
            https.start(Duration.ofDays(1));
            https.site("web", "--wait");
            Figures.print("the first route of a service, with an order", route(https, "www.shop.test"), "ms");
            rounds(https, "a further route, with an order", ".dns.test");
            for (int service = 0; service < 5; service++) {
                String domain = ".s" + service + ".localhost:80";
                https.site("s" + service, IntStream.range(0, 100).mapToObj(i -> "--route r" + i + domain)
                        .collect(Collectors.joining(" ")));
            }
            HostCluster.await("500 routes", () -> https.get(1, "https://r99.s4.localhost").startsWith("s4"));
            rounds(https, "a new route among 500", ".localhost");
            // The leader checks new routes in their order, so this finding comes after those of the 500.
            https.osmia("service update web --route z.localhost:81");
            HostCluster.await("the routes are checked", () -> https.status().contains("z.localhost"));
            rounds(https, "a new route among 500 checked ones", ".later.localhost");
        }
    }

    private static void rounds(HttpsCluster https, String what, String domain) {
        Map<String, ProcessHandle> processes = https.processes();
        Map<String, List<Double>> figures = new TreeMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            Map<ProcessHandle, Double> before =
                    processes.values().stream().collect(Collectors.toMap(process -> process, RouteBench::millis));
            figures.computeIfAbsent(what, _ -> new ArrayList<>()).add(route(https, "n" + round + domain));
            processes.forEach((name, process) -> figures
                    .computeIfAbsent(what + ": processor time of " + name, _ -> new ArrayList<>())
                    .add(millis(process) - before.get(process)));
        }
        figures.forEach((name, values) -> Figures.print(name, values, "ms"));
    }

    private static double millis(ProcessHandle process) {
        return (double) process.info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static double route(HttpsCluster https, String host) {
        long begin = System.nanoTime();
        https.osmia("service update web --route " + host + ":80");
        HostCluster.await(host + " answers", () -> https.get(1, "https://" + host).startsWith("web"));
        return Figures.millisSince(begin);
    }
}
