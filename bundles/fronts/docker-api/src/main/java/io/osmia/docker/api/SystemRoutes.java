package io.osmia.docker.api;

import com.google.gson.stream.JsonWriter;
import io.osmia.docker.api.containers.ClusterStatus;
import io.osmia.docker.api.containers.ImageCount;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpExchange;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The routes with which clients find out what they are talking to. They answer on workers too.
 *
 * @param release Osmia's version
 * @param nodeId empty until the node has joined
 */
record SystemRoutes(String release, String hostname, Supplier<Optional<String>> nodeId) {

    /** Tools decide by the engine's version which features they use; this release of Docker introduced API 1.44. */
    private static final String DOCKER_RELEASE = "25.0.0";

    void addTo(Routes routes) {
        ImageCount images = new ImageCount();
        routes.add("GET /_ping", this::ping)
                .add("HEAD /_ping", this::ping)
                .add("GET /version", request -> request.response().json(200, this::version))
                .add("GET /info", request -> info(request, images));
    }

    private void ping(Request request) throws IOException {
        HttpExchange exchange = request.exchange();
        exchange.setHeader("Cache-Control", "no-cache, no-store, must-revalidate");
        exchange.setHeader("Swarm",
                exchange.api().isPresent() ? "active/manager" : nodeId.get().isPresent() ? "active/worker" : "pending");
        exchange.respond(200, "text/plain; charset=utf-8", "OK".getBytes(StandardCharsets.US_ASCII));
    }

    private String engineVersion() {
        return DOCKER_RELEASE + "+osmia." + release;
    }

    private void version(JsonWriter out) throws IOException {
        out.beginObject().name("Platform").beginObject().name("Name").value("Osmia " + release).endObject();
        out.name("Components").beginArray().beginObject().name("Name").value("Engine");
        out.name("Version").value(engineVersion()).name("Details").beginObject();
        versionDetails(out);
        out.name("Experimental").value("false").endObject().endObject().endArray();
        out.name("Version").value(engineVersion());
        versionDetails(out);
        out.endObject();
    }

    private static void versionDetails(JsonWriter out) throws IOException {
        out.name("ApiVersion").value("1." + DockerApi.NEWEST).name("MinAPIVersion").value("1." + DockerApi.OLDEST);
        out.name("GitCommit").value("").name("GoVersion").value("").name("Os").value("linux");
        out.name("Arch").value(System.getProperty("os.arch").replace("aarch64", "arm64"));
        out.name("KernelVersion").value(System.getProperty("os.version"));
    }

    private void info(Request request, ImageCount images) throws IOException {
        boolean manager = request.exchange().api().isPresent();
        List<Node> nodes = manager ? request.client().nodes().list() : List.of();
        Optional<Cluster> cluster =
                manager ? request.client().clusters().list().stream().findFirst() : Optional.empty();
        String id = nodeId.get().orElse("");
        Node self =
                nodes.stream().filter(node -> node.getId().equals(id)).findFirst().orElse(Node.getDefaultInstance());
        ClusterStatus status = new ClusterStatus(request, nodes, cluster.orElse(Cluster.getDefaultInstance()), images);
        request.response().json(200, out -> {
            status.writeTo(out.beginObject().name("ID").value(id));
            machine(out, self.getDescription());
            out.name("Swarm").beginObject().name("NodeID").value(id).name("NodeAddr").value(self.getStatus().getAddr());
            out.name("LocalNodeState").value(id.isEmpty() ? "pending" : "active");
            out.name("ControlAvailable").value(manager).name("Error").value("");
            members(out, nodes);
            if (cluster.isPresent()) {
                SwarmRoutes.writeCluster(out.name("Cluster").beginObject(), cluster.get());
                out.endObject();
            }
            out.endObject().endObject();
        });
    }

    private void machine(JsonWriter out, NodeDescription node) throws IOException {
        out.name("Name").value(hostname).name("ServerVersion").value(engineVersion());
        // The docker command warns of each of these that is missing.
        for (String ability : List.of("MemoryLimit", "SwapLimit", "CpuCfsPeriod", "CpuCfsQuota", "CPUShares", "CPUSet",
                "PidsLimit", "OomKillDisable", "IPv4Forwarding", "BridgeNfIptables", "BridgeNfIp6tables")) {
            out.name(ability).value(true);
        }
        out.name("Plugins").beginObject();
        for (String type : List.of("Volume", "Network", "Log")) {
            strings(out.name(type), node.getEngine().getPluginsList().stream()
                    .filter(plugin -> plugin.getType().equals(type)).map(PluginDescription::getName));
        }
        strings(out.endObject().name("Labels"), node.getEngine().getLabelsMap().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue()));
        out.name("SystemTime").value(Instant.now().toString());
        out.name("KernelVersion").value(System.getProperty("os.version"));
        out.name("OperatingSystem").value("Osmia " + release).name("OSType").value("linux");
        out.name("Architecture").value(System.getProperty("os.arch").replace("amd64", "x86_64"));
        out.name("NCPU").value(Runtime.getRuntime().availableProcessors());
        out.name("MemTotal").value(node.getResources().getMemoryBytes());
        // Older docker commands look up the credentials for images without a registry under this name.
        out.name("IndexServerAddress").value("https://index.docker.io/v1/");
    }

    private static void strings(JsonWriter out, Stream<String> values) throws IOException {
        out.beginArray();
        for (String value : values.sorted().toList()) {
            out.value(value);
        }
        out.endArray();
    }

    private static void members(JsonWriter out, List<Node> nodes) throws IOException {
        List<Node> managers = nodes.stream().filter(Node::hasManagerStatus).toList();
        out.name("RemoteManagers").beginArray();
        for (Node manager : managers) {
            out.beginObject().name("NodeID").value(manager.getId());
            out.name("Addr").value(manager.getManagerStatus().getAddr()).endObject();
        }
        out.endArray();
        if (!nodes.isEmpty()) {
            out.name("Nodes").value(nodes.size()).name("Managers").value(managers.size());
        }
    }
}
