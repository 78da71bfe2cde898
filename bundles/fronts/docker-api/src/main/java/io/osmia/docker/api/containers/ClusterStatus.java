package io.osmia.docker.api.containers;

import com.google.gson.stream.JsonWriter;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.CountContainersRequest;
import io.osmia.wire.osmia.NodeLoad;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resources;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The members of {@code GET /info} that describe the cluster as one host: its containers and images, and classic Swarm's list of nodes. */
public final class ClusterStatus {

    /** Clients ask for the information before many commands that work without a leader. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

    private static final long MEBIBYTE = 1 << 20;

    private final List<Node> nodes;
    private final String strategy;
    private final Map<String, NodeLoad> loads;
    private final long images;

    /** @param nodes empty on a worker */
    public ClusterStatus(Request request, List<Node> nodes, Cluster cluster, ImageCount imageCount) throws IOException {
        this.nodes = request.exchange().isFromTask()
                ? List.of()
                : nodes.stream().sorted(Comparator.comparing(NodeName::of)).toList();
        strategy = cluster.getSpec().getAnnotations().getLabelsOrDefault(ServiceSettings.STRATEGY.key(), "spread");
        loads = this.nodes.isEmpty() ? Map.of() : loads(request);
        images = loads.isEmpty() ? 0 : imageCount.get(request, nodes);
    }

    private static Map<String, NodeLoad> loads(Request request) throws HttpException {
        try {
            return ContainersGrpc.newBlockingStub(request.client().channel()).withDeadlineAfter(TIME_LIMIT)
                    .countContainers(CountContainersRequest.getDefaultInstance()).getNodesMap();
        } catch (StatusRuntimeException e) {
            return Map.of(); // each node then says that its load is unknown
        }
    }

    public void writeTo(JsonWriter out) throws IOException {
        out.name("Images").value(images);
        out.name("Containers").value(sum(ClusterStatus::total));
        out.name("ContainersRunning").value(sum(NodeLoad::getRunning));
        out.name("ContainersPaused").value(sum(NodeLoad::getPaused));
        out.name("ContainersStopped").value(sum(NodeLoad::getStopped));
        if (!nodes.isEmpty()) {
            out.name("SystemStatus").beginArray();
            pair(out, "Strategy", strategy);
            pair(out, "Nodes", Integer.toString(nodes.size()));
            for (Node node : nodes) {
                node(out, node);
            }
            out.endArray();
        }
    }

    private int sum(ToIntFunction<NodeLoad> count) {
        return loads.values().stream().mapToInt(count).sum();
    }

    private static int total(NodeLoad load) {
        return load.getRunning() + load.getPaused() + load.getStopped() + load.getUnreachable();
    }

    private void node(JsonWriter out, Node node) throws IOException {
        EngineDescription engine = node.getDescription().getEngine();
        pair(out, " " + NodeName.of(node), node.getStatus().getAddr());
        detail(out, "ID", node.getId());
        detail(out, "Status",
                (node.getStatus().getState() + ", " + node.getSpec().getAvailability()).toLowerCase(Locale.ROOT));
        detail(out, "Engine", engine.getLabelsOrDefault(ContainerTasks.ENGINE_LABEL, "none"));
        if (loads.get(node.getId()) instanceof NodeLoad load) {
            Resources all = node.getDescription().getResources();
            detail(out, "Containers",
                    total(load) + " (" + load.getRunning() + " Running, " + load.getPaused() + " Paused, "
                            + load.getStopped() + " Stopped"
                            + (load.getUnreachable() > 0 ? ", " + load.getUnreachable() + " Unreachable)" : ")"));
            detail(out, "Reserved CPUs", cores(load.getReservedNanoCpus()) + " / " + cores(all.getNanoCpus()));
            detail(out, "Reserved Memory",
                    load.getReservedMemoryBytes() / MEBIBYTE + " MiB / " + all.getMemoryBytes() / MEBIBYTE + " MiB");
        } else {
            detail(out, "Containers", "unknown, the leader does not report it");
        }
        // As in constraints, a label of the engine comes before one of the node.
        Map<String, String> labels = new TreeMap<>(node.getSpec().getAnnotations().getLabelsMap());
        labels.putAll(engine.getLabelsMap());
        detail(out, "Labels", labels.entrySet().stream().filter(label -> !label.getKey().startsWith("osmia."))
                .map(Object::toString).collect(Collectors.joining(", ")));
    }

    private static String cores(long nanoCpus) {
        return BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros().toPlainString();
    }

    private static void detail(JsonWriter out, String key, String value) throws IOException {
        pair(out, "  └ " + key, value);
    }

    private static void pair(JsonWriter out, String key, String value) throws IOException {
        out.beginArray().value(key).value(value).endArray();
    }
}
