package io.osmia.shell.internal.gogo;

import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.Surroundings;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names of the objects that there are, for who is about to name one. A node that does not answer soon has none. */
final class ObjectNames {

    private static final int SECONDS = 2;

    private final Surroundings surroundings;
    private final Path socket;

    ObjectNames(Surroundings surroundings, Path socket) {
        this.surroundings = surroundings;
        this.socket = socket;
    }

    /** @param kind as the help of commands calls what is to be named */
    List<String> of(String kind) {
        try {
            return switch (kind) {
                case "SERVICE", "SERVICE=REPLICAS" -> names(services());
                case "NODE" -> names(nodes());
                case "TASK" -> names(tasks());
                case "NETWORK" -> names(networks());
                case "VOLUME" -> names(volumes());
                case "PLUGIN" -> names(plugins());
                default -> List.of();
            };
        } catch (NotReachableException | StatusRuntimeException e) {
            return List.of(); // the command itself will say so
        }
    }

    private static List<String> names(Stream<String> names) {
        return names.filter(name -> !name.isEmpty()).sorted().distinct().toList();
    }

    private Stream<String> services() {
        return control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .map(service -> service.getSpec().getAnnotations().getName());
    }

    private Stream<String> nodes() {
        return control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .map(NodeName::of);
    }

    private Stream<String> tasks() {
        NodeNames nodes = NodeNames.of(
                control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList());
        Set<String> replicatedJobs =
                control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                        .filter(service -> service.getSpec().hasReplicatedJob())
                        .map(Service::getId)
                        .collect(Collectors.toSet());
        return control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList().stream()
                .filter(TaskFacts::isWanted)
                .map(task -> TaskTexts.name(
                        task, replicatedJobs.contains(task.getServiceId()) ? "" : nodes.get(task.getNodeId())));
    }

    private Stream<String> networks() {
        return control().listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworksList().stream()
                .map(network -> network.getSpec().getAnnotations().getName());
    }

    private Stream<String> volumes() {
        return control().listVolumes(ListVolumesRequest.getDefaultInstance()).getVolumesList().stream()
                .map(volume -> volume.getSpec().getAnnotations().getName());
    }

    private Stream<String> plugins() {
        return PluginsGrpc.newBlockingStub(surroundings.connector().connect(new ManagerAddress.Socket(socket, false)))
                .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
                .listPlugins(ListPluginsRequest.getDefaultInstance())
                .getPluginsList()
                .stream()
                .map(plugin -> plugin.getName());
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(surroundings.connector().connect(new ManagerAddress.Socket(socket, false)))
                .withDeadlineAfter(SECONDS, TimeUnit.SECONDS);
    }
}
