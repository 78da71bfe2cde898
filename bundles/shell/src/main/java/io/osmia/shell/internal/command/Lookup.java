package io.osmia.shell.internal.command;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.NotReachable;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.GetClusterRequest;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.GetVolumeRequest;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Objects by full id, by name, by a prefix of the id that no other has (rule 10.1.4). */
public final class Lookup {

    private static final int NAMED_AT_MOST = 3;

    private final NodeConnection session;

    public Lookup(NodeConnection session) {
        this.session = session;
    }

    private interface Call<T> {
        T make() throws NotReachable;
    }

    public Service service(String given) throws NotReachable {
        return one("service", given, Service::getId,
                () -> session.control()
                        .getService(GetServiceRequest.newBuilder().setServiceId(given).build()).getService(),
                () -> services(ListServicesRequest.Filters.newBuilder().addNames(given)),
                () -> services(ListServicesRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(services(ListServicesRequest.Filters.newBuilder()),
                        service -> service.getSpec().getAnnotations().getName()));
    }

    private List<Service> services(ListServicesRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listServices(ListServicesRequest.newBuilder().setFilters(filters).build())
                .getServicesList();
    }

    public Node node(String given) throws NotReachable {
        return one("node", given, Node::getId,
                () -> session.control().getNode(GetNodeRequest.newBuilder().setNodeId(given).build()).getNode(),
                () -> nodes(ListNodesRequest.Filters.newBuilder().addNames(given)),
                () -> nodes(ListNodesRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(nodes(ListNodesRequest.Filters.newBuilder()), NodeNames::name));
    }

    private List<Node> nodes(ListNodesRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listNodes(ListNodesRequest.newBuilder().setFilters(filters).build())
                .getNodesList();
    }

    /** A task also answers to {@code service.slot} or {@code service.node}, as lists show it. */
    public Task task(String given) throws NotReachable {
        return one("task", given, Task::getId,
                () -> session.control().getTask(GetTaskRequest.newBuilder().setTaskId(given).build()).getTask(),
                () -> tasksInSlot(given),
                () -> tasks(ListTasksRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> List.of());
    }

    private List<Task> tasks(ListTasksRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listTasks(ListTasksRequest.newBuilder().setFilters(filters).build())
                .getTasksList();
    }

    private List<Task> tasksInSlot(String given) throws NotReachable {
        int dot = given.indexOf('.'); // names of services have none, those of nodes may
        if (dot < 0) {
            return List.of();
        }
        List<Service> services =
                services(ListServicesRequest.Filters.newBuilder().addNames(given.substring(0, dot)));
        if (services.size() != 1) {
            return List.of();
        }
        String place = given.substring(dot + 1);
        List<Task> all = tasks(ListTasksRequest.Filters.newBuilder().addServiceIds(services.getFirst().getId()));
        List<Task> inSlot = current(all, task -> Long.toUnsignedString(task.getSlot()).equals(place));
        if (!inSlot.isEmpty()) {
            return inSlot;
        }
        NodeNames nodes = NodeNames.ask(session);
        return current(all, task -> task.getSlot() == 0
                && List.of(task.getNodeId(), nodes.get(task.getNodeId())).contains(place));
    }

    /** Those that should run; the newest one, if the service has given up there. */
    private static List<Task> current(List<Task> all, Predicate<Task> place) {
        List<Task> there = all.stream().filter(place).sorted(TaskTexts.BY_SLOT).toList();
        List<Task> wanted = there.stream().filter(TaskTexts::isWanted).toList();
        return wanted.isEmpty() ? there.stream().limit(1).toList() : wanted;
    }

    public Network network(String given) throws NotReachable {
        return one("network", given, Network::getId,
                () -> session.control()
                        .getNetwork(GetNetworkRequest.newBuilder().setNetworkId(given).build()).getNetwork(),
                () -> networks(ListNetworksRequest.Filters.newBuilder().addNames(given)),
                () -> networks(ListNetworksRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(networks(ListNetworksRequest.Filters.newBuilder()),
                        network -> network.getSpec().getAnnotations().getName()));
    }

    private List<Network> networks(ListNetworksRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listNetworks(ListNetworksRequest.newBuilder().setFilters(filters).build())
                .getNetworksList();
    }

    public Volume volume(String given) throws NotReachable {
        return one("volume", given, Volume::getId,
                () -> session.control().getVolume(GetVolumeRequest.newBuilder().setVolumeId(given).build()).getVolume(),
                () -> volumes(ListVolumesRequest.Filters.newBuilder().addNames(given)),
                () -> volumes(ListVolumesRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(volumes(ListVolumesRequest.Filters.newBuilder()),
                        volume -> volume.getSpec().getAnnotations().getName()));
    }

    private List<Volume> volumes(ListVolumesRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listVolumes(ListVolumesRequest.newBuilder().setFilters(filters).build())
                .getVolumesList();
    }

    public Cluster cluster(String given) throws NotReachable {
        return one("cluster", given, Cluster::getId,
                () -> session.control()
                        .getCluster(GetClusterRequest.newBuilder().setClusterId(given).build()).getCluster(),
                () -> clusters(ListClustersRequest.Filters.newBuilder().addNames(given)),
                () -> clusters(ListClustersRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(clusters(ListClustersRequest.Filters.newBuilder()),
                        cluster -> cluster.getSpec().getAnnotations().getName()));
    }

    private List<Cluster> clusters(ListClustersRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listClusters(ListClustersRequest.newBuilder().setFilters(filters).build())
                .getClustersList();
    }

    public Secret secret(String given) throws NotReachable {
        return one("secret", given, Secret::getId,
                () -> session.control().getSecret(GetSecretRequest.newBuilder().setSecretId(given).build()).getSecret(),
                () -> secrets(ListSecretsRequest.Filters.newBuilder().addNames(given)),
                () -> secrets(ListSecretsRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(secrets(ListSecretsRequest.Filters.newBuilder()),
                        secret -> secret.getSpec().getAnnotations().getName()));
    }

    private List<Secret> secrets(ListSecretsRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listSecrets(ListSecretsRequest.newBuilder().setFilters(filters).build())
                .getSecretsList();
    }

    public Config config(String given) throws NotReachable {
        return one("config", given, Config::getId,
                () -> session.control().getConfig(GetConfigRequest.newBuilder().setConfigId(given).build()).getConfig(),
                () -> configs(ListConfigsRequest.Filters.newBuilder().addNames(given)),
                () -> configs(ListConfigsRequest.Filters.newBuilder().addIdPrefixes(given)),
                () -> names(configs(ListConfigsRequest.Filters.newBuilder()),
                        config -> config.getSpec().getAnnotations().getName()));
    }

    private List<Config> configs(ListConfigsRequest.Filters.Builder filters) throws NotReachable {
        return session.control()
                .listConfigs(ListConfigsRequest.newBuilder().setFilters(filters).build())
                .getConfigsList();
    }

    private static <T> List<String> names(List<T> all, Function<T, String> name) {
        return all.stream().map(name).toList();
    }

    /** @param names of all that there is, for one that was mistyped */
    private static <T> T one(
            String kind,
            String given,
            Function<T, String> id,
            Call<T> byId,
            Call<List<T>> byName,
            Call<List<T>> byPrefix,
            Call<List<String>> names)
            throws NotReachable {
        if (given.isEmpty()) {
            throw Failure.usage("an empty word is no " + kind);
        }
        Optional<T> exact = get(byId);
        if (exact.isPresent()) {
            return exact.get();
        }
        List<T> found = byName.make();
        if (found.isEmpty()) {
            found = byPrefix.make();
        }
        if (found.isEmpty()) {
            throw Failure.refused(kind + " " + given + " not found" + Nearest.withHint(
                    Nearest.question(given, names.make()), "'osmia " + kind + " ls' shows what there is"));
        }
        if (found.size() > 1) {
            String ids = found.stream().limit(NAMED_AT_MOST).map(id).collect(Collectors.joining(", "));
            throw Failure.refused(kind + " " + given + " is ambiguous (" + found.size() + " matches found: " + ids
                    + (found.size() > NAMED_AT_MOST ? ", ..." : "") + "); give the id of one");
        }
        return found.getFirst();
    }

    private static <T> Optional<T> get(Call<T> byId) throws NotReachable {
        try {
            return Optional.of(byId.make());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND
                    || e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
