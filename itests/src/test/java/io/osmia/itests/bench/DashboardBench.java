package io.osmia.itests.bench;

import io.osmia.itests.dashboard.Browser;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * The dashboard of one manager with 1,000 simulated agents and 100,000 tasks. With the argument {@code keep}, it measures nothing
 * and keeps the cluster until it is interrupted.
 */
public final class DashboardBench {

    private static final int NODES = Integer.getInteger("osmia.bench.nodes", 1_000);
    private static final int TASKS = 100 * NODES;
    private static final int SERVICES = 100;
    private static final int PAGES = 20;
    private static final Duration WINDOW = Duration.ofSeconds(30);

    /** Resolves with the time since 1970, in milliseconds, of the first frame that has an element with the text. */
    private static final String SHOWN = """
            window.shown = (selector, text) => new Promise(function look(resolve) {
              const found = [...document.querySelectorAll(selector)].some((e) => e.textContent.includes(text));
              requestAnimationFrame(() => (found ? resolve(performance.timeOrigin + performance.now()) : look(resolve)));
            });""";

    /** Scrolls by 60 pixels a frame, and resolves with the times between the frames. */
    private static final String SCROLL = """
            const gaps = [];
            let last = performance.now();
            return new Promise(function step(resolve) {
              scrollBy(0, 60);
              requestAnimationFrame((now) => {
                gaps.push(now - last);
                last = now;
                gaps.length < 300 ? step(resolve) : resolve(gaps.slice(1));
              });
            });""";

    private final Node manager;
    private final List<String> services = new ArrayList<>();

    private DashboardBench(Node manager) {
        this.manager = manager;
    }

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target", "bench").toAbsolutePath()), "");
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.add("m1", "--availability", "drain").environment("OSMIA_HEAP", "3g").start();
            manager.cli("cluster", "update", "--heartbeat-period", "30s");
            try (SimulatedAgents agents = SimulatedAgents.of(cluster)) {
                agents.join(NODES);
                DashboardBench bench = new DashboardBench(manager);
                bench.fill();
                if (List.of(arguments).contains("keep")) {
                    Runtime.getRuntime().addShutdownHook(new Thread(manager.process()::destroyForcibly));
                    System.out.println("The cluster runs until Ctrl-C. For a link: osmia --socket " + manager.socket()
                            + " dashboard");
                    manager.process().waitFor();
                    return;
                }
                try (Browser browser = new Browser(dir.resolve("browser"))) {
                    bench.inBrowser(browser);
                }
                bench.openPages();
                agents.requireAlive();
            }
        }
    }

    /** One service has a fifth of the tasks. */
    private void fill() {
        for (int i = 0; i < SERVICES; i++) {
            int rest = TASKS * 4 / 5;
            int replicas = i == 0 ? TASKS - rest / (SERVICES - 1) * (SERVICES - 1) : rest / (SERVICES - 1);
            ServiceSpec.Builder spec = Services.spec("service-" + i, replicas);
            spec.getTaskBuilder().getContainerBuilder().setImage("registry.example/app-" + i + ":1");
            spec.getTaskBuilder().getResourcesBuilder().getReservationsBuilder()
                    .setNanoCpus(200_000_000).setMemoryBytes(512 << 20);
            services.add(manager.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                    .getService().getId());
        }
        ListServiceStatusesRequest all = ListServiceStatusesRequest.newBuilder().addAllServices(services).build();
        Awaitility.await(TASKS + " tasks run").atMost(Duration.ofMinutes(30)).pollInterval(Duration.ofSeconds(5))
                .until(() -> manager.control().listServiceStatuses(all).getStatusesList().stream()
                        .mapToLong(ListServiceStatusesResponse.ServiceStatus::getRunningTasks).sum() == TASKS);
    }

    private String link() {
        return manager.cli("dashboard").out().strip();
    }

    private void inBrowser(Browser browser) throws IOException {
        browser.devTools("Page.addScriptToEvaluateOnNewDocument",
                Map.of("source", SHOWN + "window.first = shown('.box .cells', '');"));
        for (String visit : List.of("first", "second")) {
            browser.open(link());
            Figures.print("first picture, " + visit + " visit",
                    browser.script("return first.then((time) => time - performance.timeOrigin)").getAsDouble(), "ms");
            Figures.print("  files received", browser.script("return [...performance.getEntriesByType('navigation'),"
                    + " ...performance.getEntriesByType('resource')].reduce((sum, e) => sum + e.transferSize, 0)")
                    .getAsDouble() / 1e3, "KB");
        }
        scroll(browser, "nodes");
        scroll(browser.go("/services/" + services.getFirst()).await("service-0.1"), "tasks");
        browser.go("/services/" + services.getLast()).await("service-99.1");
        List<Double> delays = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            int replicas = TASKS / SERVICES + i;
            browser.script("window.changed = shown('.progress', arguments[0])",
                    String.format(Locale.ROOT, "of %,d", replicas));
            long begin = scale(replicas);
            delays.add(browser.script("return changed").getAsDouble() - begin);
            LockSupport.parkNanos(500_000_000);
        }
        Figures.print("from the request of a change to the screen", delays, "ms");
    }

    private static void scroll(Browser browser, String what) {
        Figures.print("time between frames, scrolling through " + what,
                browser.script(SCROLL).getAsJsonArray().asList().stream().map(gap -> gap.getAsDouble()).toList(), "ms");
    }

    /** Scales the last service, and returns the time of the request. */
    private long scale(int replicas) {
        Service service = manager.control()
                .getService(GetServiceRequest.newBuilder().setServiceId(services.getLast()).build()).getService();
        UpdateServiceRequest.Builder request = UpdateServiceRequest.newBuilder()
                .setServiceId(service.getId())
                .setServiceVersion(service.getMeta().getVersion())
                .setSpec(service.getSpec());
        request.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        long begin = System.currentTimeMillis();
        manager.control().updateService(request.build());
        return begin;
    }

    /** Each page has the streams of the cluster's page, with 40 nodes on the screen, and a window of tasks. */
    private void openPages() throws Exception {
        String nodes =
                manager.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream().limit(40)
                        .map(node -> "\"" + node.getId() + "\"").collect(Collectors.joining(","));
        load(); // lets the compiler finish, and the summaries of the browser end
        Figures.print("manager without pages, a change each second", load(), "% of a core");
        List<PageSocket> pages = new ArrayList<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int i = 0; i < PAGES; i++) {
                PageSocket page = new PageSocket(PageSocket.Login.at(http, link()));
                pages.add(page);
                page.call("Overviews/WatchSummary", "{}");
                page.call("Overviews/WatchServices", "{}");
                page.call("Overviews/WatchNodes", "{}");
                page.call("Overviews/WatchNodes", "{\"nodeIds\":[" + nodes + "]}");
                page.call("Overviews/WatchTasks", "{\"serviceId\":\"" + services.getLast() + "\",\"limit\":60}");
            }
            load();
            Figures.print("manager with " + PAGES + " pages, a change each second", load(), "% of a core");
            pages.forEach(PageSocket::close);
        }
    }

    private double load() throws IOException {
        long begin = System.nanoTime();
        double before = Figures.processorSeconds(manager);
        for (int second = 0; second < WINDOW.toSeconds(); second++) {
            scale(TASKS / SERVICES + second % 2 * 5);
            LockSupport.parkNanos(1_000_000_000);
        }
        return 100_000 * (Figures.processorSeconds(manager) - before) / Figures.millisSince(begin);
    }
}
