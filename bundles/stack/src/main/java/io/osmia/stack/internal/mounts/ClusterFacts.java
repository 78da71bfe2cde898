package io.osmia.stack.internal.mounts;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.NodeEngines;
import io.osmia.client.engine.NodePath;
import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeSoftware;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.model.StackException;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The facts of a cluster that decide the places of a stack's mounts.
 *
 * @param services those of the stack, by name
 * @param places see {@link StoredPlaces}
 * @param nodeNames by id
 * @param paths asks the nodes for a path
 * @param copies asks the leader for its records of local data
 * @param keepsData false if a node is a stock worker or has release 1.3.0: those keep data only by a mount and a label
 */
public record ClusterFacts(Map<String, Service> services, Map<String, String> places, Map<String, String> nodeNames,
        Function<String, NodePath> paths, Supplier<List<LocalData>> copies, boolean keepsData) {

    public static ClusterFacts of(OsmiaClient client, NodeEngines engines, Namespace namespace) {
        List<Node> nodes = client.nodes().list();
        return new ClusterFacts(new StoredStack(client, namespace).services(), placesOf(client, namespace),
                namesOf(nodes), pathsOf(engines), Suppliers.memoize(() -> copies(client)),
                nodes.stream().noneMatch(node -> NodeSoftware.isStock(node)
                        || (NodeSoftware.isOsmia(node) && FeatureLevel.of(node) < FeatureLevel.CURRENT)));
    }

    public static Map<String, String> placesOf(OsmiaClient client, Namespace namespace) {
        return client.control().listConfigs(ListConfigsRequest.newBuilder()
                .setFilters(ListConfigsRequest.Filters.newBuilder().putAllLabels(namespace.filter())
                        .putLabels(Namespace.FOLDER_LABEL, ""))
                .build()).getConfigsList().stream().map(Config::getSpec)
                .collect(Collectors.toMap(spec -> spec.getAnnotations().getName(),
                        spec -> spec.getData().toStringUtf8()));
    }

    public static Map<String, String> nodeNamesOf(OsmiaClient client) {
        return namesOf(client.nodes().list());
    }

    private static Map<String, String> namesOf(List<Node> nodes) {
        return nodes.stream().collect(Collectors.toMap(Node::getId, NodeName::of));
    }

    public static Function<String, NodePath> pathsOf(NodeEngines engines) {
        Map<String, NodePath> asked = new HashMap<>();
        return path -> asked.computeIfAbsent(path, _ -> ask(engines, path));
    }

    private static List<LocalData> copies(OsmiaClient client) {
        return ExpectedStatus
                .emptyOn(
                        () -> LocalVolumesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(30, TimeUnit.SECONDS)
                                .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getDataList(),
                        Status.Code.UNIMPLEMENTED)
                .orElse(List.of());
    }

    /** The node on which the stack's slots have the path now. */
    Optional<String> recordedNode(String path, Namespace namespace) {
        return copies.get().stream().filter(copy -> copy.getName().equals(path)
                && copy.getUsersList().stream().anyMatch(slot -> slot.startsWith(namespace.scoped(""))))
                .map(LocalData::getNodeId).findFirst();
    }

    /** The node to which an earlier deployment has sent the services with this bind mount. */
    Optional<String> deployedNode(String path) {
        return services.values().stream().map(Service::getSpec)
                .filter(spec -> spec.getTask().getContainer().getMountsList().stream()
                        .anyMatch(mount -> mount.getSource().equals(path)))
                .flatMap(spec -> ServiceSettings.FIRST_NODE.find(spec).stream()).filter(nodeNames::containsKey)
                .findFirst();
    }

    boolean hasRecord(String nodeId, String path) {
        return copies.get().stream().anyMatch(copy -> copy.getNodeId().equals(nodeId) && copy.getName().equals(path));
    }

    String nodeName(String id) {
        return nodeNames.getOrDefault(id, id);
    }

    /** Asks all nodes for the path. A deployer may not ask, and gets the answer that no node has it. */
    private static NodePath ask(NodeEngines engines, String path) {
        try {
            return ExpectedStatus
                    .emptyOn(() -> NodePath.ask(engines.only(_ -> path.startsWith("/")), path),
                            Status.Code.PERMISSION_DENIED)
                    .orElse(new NodePath(Map.of(), List.of()));
        } catch (IOException e) {
            throw new StackException("cannot query the nodes for " + path + ": " + e.getMessage() + "; try again");
        }
    }
}
