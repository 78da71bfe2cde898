package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.Protocol;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The calls for networks, and the checks of a service's networks and published ports. */
class NetworkCallsTest {

    private static final String PREDEFINED = "com.docker.swarm.predefined";

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static NetworkSpec.Builder network(String name) {
        NetworkSpec.Builder spec = NetworkSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name);
        return spec;
    }

    private static NetworkSpec.Builder network(String name, String subnet) {
        NetworkSpec.Builder spec = network(name);
        spec.getIpamBuilder().addConfigsBuilder().setSubnet(subnet);
        return spec;
    }

    private Network create(NetworkSpec.Builder spec) {
        return cluster.api
                .createNetwork(CreateNetworkRequest.newBuilder().setSpec(spec).build())
                .getNetwork();
    }

    private void remove(String id) {
        RemoveNetworkRequest request =
                RemoveNetworkRequest.newBuilder().setNetworkId(id).build();
        assertThat(cluster.api.removeNetwork(request)).isNotNull();
    }

    private List<String> names(ListNetworksRequest.Filters.Builder filters) {
        return cluster.api
                .listNetworks(ListNetworksRequest.newBuilder().setFilters(filters).build())
                .getNetworksList()
                .stream()
                .map(network -> network.getSpec().getAnnotations().getName())
                .toList();
    }

    private List<String> names() {
        return names(ListNetworksRequest.Filters.newBuilder());
    }

    private Service create(ServiceSpec.Builder spec) {
        return cluster.api
                .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService();
    }

    private Service update(Service service, ServiceSpec.Builder spec) {
        return cluster.api
                .updateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(service.getId())
                        .setServiceVersion(service.getMeta().getVersion())
                        .setSpec(spec)
                        .build())
                .getService();
    }

    private static ServiceSpec.Builder in(String name, String networkId) {
        ServiceSpec.Builder spec = spec(name);
        spec.getTaskBuilder().addNetworksBuilder().setTarget(networkId);
        return spec;
    }

    private static ServiceSpec.Builder publishing(String name, int port, PublishMode mode) {
        ServiceSpec.Builder spec = spec(name);
        spec.getEndpointBuilder().addPorts(port(port, mode));
        return spec;
    }

    private static PortConfig.Builder port(int published, PublishMode mode) {
        return PortConfig.newBuilder().setTargetPort(80).setPublishedPort(published).setPublishMode(mode);
    }

    @Test
    void aCreatedNetworkIsFoundUntilItIsRemoved() {
        NetworkSpec.Builder spec = network("back", "10.9.0.0/24").setInternal(true);
        spec.getIpamBuilder().getConfigsBuilder(0).setRange("10.9.0.128/25").setGateway("10.9.0.254");
        spec.getDriverConfigBuilder().setName("overlay").putOptions(NetworkUse.MTU, "1400");
        Network network = create(spec);
        assertThat(network.getSpec()).isEqualTo(spec.build());
        assertThat(cluster.api
                .getNetwork(GetNetworkRequest.newBuilder().setNetworkId(network.getId()).build())
                .getNetwork())
                .isEqualTo(network);
        create(network("front"));
        assertThat(names()).containsExactlyInAnyOrder("back", "front");
        assertThat(names(ListNetworksRequest.Filters.newBuilder().addNames("back"))).containsExactly("back");
        remove(network.getId());
        assertThat(names()).containsExactly("front");
        assertThat(refusalOf(() -> remove(network.getId())))
                .isEqualTo("NOT_FOUND: network " + network.getId() + " not found");
    }

    @Test
    void callsNeedASpecOrAnId() {
        assertThat(refusalOf(() -> cluster.api.createNetwork(CreateNetworkRequest.getDefaultInstance())))
                .isEqualTo("INVALID_ARGUMENT: invalid argument");
        assertThat(refusalOf(() -> cluster.api.getNetwork(GetNetworkRequest.getDefaultInstance())))
                .isEqualTo("INVALID_ARGUMENT: invalid argument");
        assertThat(refusalOf(() -> cluster.api
                .getNetwork(GetNetworkRequest.newBuilder().setNetworkId("x").build())))
                .isEqualTo("NOT_FOUND: network x not found");
        assertThat(refusalOf(() -> remove(""))).isEqualTo("INVALID_ARGUMENT: invalid argument");
    }

    @ParameterizedTest
    @MethodSource
    void aBadSpecIsRefused(String refusal, Consumer<NetworkSpec.Builder> change) {
        NetworkSpec.Builder spec = network("back");
        change.accept(spec);
        assertThat(refusalOf(() -> create(spec))).isEqualTo(refusal);
        assertThat(names()).isEmpty();
    }

    static Stream<Arguments> aBadSpecIsRefused() {
        return Stream.of(
                refused("INVALID_ARGUMENT: ingress network cannot be attachable",
                        spec -> spec.setIngress(true).setAttachable(true).clearAnnotations()),
                refused("INVALID_ARGUMENT: meta: name must be provided", NetworkSpec.Builder::clearAnnotations),
                refused("INVALID_ARGUMENT: name must be valid as a DNS name component",
                        spec -> spec.getAnnotationsBuilder().setName("a b")),
                refused("PERMISSION_DENIED: label " + PREDEFINED
                        + " is for internally created predefined networks and cannot be applied by users",
                        spec -> spec.getAnnotationsBuilder().putLabels(PREDEFINED, "")),
                refused("INVALID_ARGUMENT: driver name: if driver is specified name is required",
                        spec -> spec.getDriverConfigBuilder().putOptions("a", "b")),
                refused("UNIMPLEMENTED: only overlay driver is currently supported for ingress network",
                        spec -> spec.setIngress(true).getDriverConfigBuilder().setName("bridge")),
                refused("INVALID_ARGUMENT: plugin bridge not supported",
                        spec -> spec.getDriverConfigBuilder().setName("bridge")),
                refused("UNIMPLEMENTED: driver option com.docker.network.x is not supported yet",
                        spec -> spec.getDriverConfigBuilder().setName("overlay").putOptions("com.docker.network.x",
                                "")),
                refused("INVALID_ARGUMENT: driver option " + NetworkUse.MTU
                        + ": '9001' is not a number from 576 to 9000",
                        spec -> spec.getDriverConfigBuilder().setName("overlay").putOptions(NetworkUse.MTU, "9001")),
                refused("INVALID_ARGUMENT: IPAM driver dhcp not supported",
                        spec -> spec.getIpamBuilder().getDriverBuilder().setName("dhcp")),
                refused("UNIMPLEMENTED: more than one subnet for a network is not supported yet",
                        spec -> spec.getIpamBuilder()
                                .addConfigs(IPAMConfig.newBuilder().setSubnet("10.9.0.0/24"))
                                .addConfigs(IPAMConfig.newBuilder().setSubnet("10.9.1.0/24"))),
                refused("UNIMPLEMENTED: spec.ipv6_enabled is not supported yet", spec -> spec.setIpv6Enabled(true)));
    }

    private static Arguments refused(String refusal, Consumer<NetworkSpec.Builder> change) {
        return arguments(refusal, change);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "''          | ''           | ''         | invalid subnet ",
        "10.9.0.0    | ''           | ''         | invalid subnet 10.9.0.0",
        "10.9.0.1/24 | ''           | ''         | invalid subnet 10.9.0.1/24",
        "10.9.0.0/30 | ''           | ''         | subnet 10.9.0.0/30 is too small, the smallest ends in /29",
        "10.9.0.0/24 | 10.9.0.9     | ''         | invalid range 10.9.0.9",
        "10.9.0.0/24 | 10.9.1.0/25  | ''         | subnet 10.9.0.0/24 does not contain range 10.9.1.0/25",
        "10.9.0.0/24 | 10.9.0.0/16  | ''         | subnet 10.9.0.0/24 does not contain range 10.9.0.0/16",
        "10.9.0.0/24 | ''           | 10.9.0     | invalid gateway 10.9.0",
        "10.9.0.0/24 | ''           | 10.9.1.1   | subnet 10.9.0.0/24 does not contain gateway 10.9.1.1",
        "10.9.0.0/24 | ''           | 10.9.0.255 | subnet 10.9.0.0/24 does not contain gateway 10.9.0.255"
    })
    void addressesMustFitEachOther(String subnet, String range, String gateway, String refusal) {
        NetworkSpec.Builder spec = network("back", subnet);
        spec.getIpamBuilder().getConfigsBuilder(0).setRange(range).setGateway(gateway);
        assertThat(refusalOf(() -> create(spec)).strip())
                .isEqualTo(("INVALID_ARGUMENT: ipam configuration: " + refusal).strip());
    }

    @Test
    void aNameIsTakenOnce() {
        create(network("back"));
        assertThat(refusalOf(() -> create(network("Back"))))
                .isEqualTo("UNKNOWN: name conflicts with an existing object");
    }

    @Test
    void thereIsOneIngressNetwork() {
        Network ingress = create(network("mesh").setIngress(true));
        String refusal = "ALREADY_EXISTS: ingress network (" + ingress.getId() + ") is already present";
        assertThat(refusalOf(() -> create(network("other").setIngress(true)))).isEqualTo(refusal);
        NetworkSpec.Builder byLabel = network("ingress");
        byLabel.getAnnotationsBuilder().putLabels("com.docker.swarm.internal", "");
        assertThat(refusalOf(() -> create(byLabel))).isEqualTo(refusal);
    }

    @Test
    void subnetsDoNotOverlap() {
        Network wished = create(network("wished", "10.9.0.0/24"));
        Network.Builder given = Network.newBuilder().setId("g").setSpec(network("given"));
        given.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.1.0/24");
        cluster.put(Table.NETWORKS, given.build());
        assertThat(refusalOf(() -> create(network("big", "10.9.0.0/16"))))
                .isEqualTo("INVALID_ARGUMENT: subnet 10.9.0.0/16 overlaps 10.9.0.0/24 of network wished ("
                        + wished.getId() + ")");
        assertThat(refusalOf(() -> create(network("part", "10.0.1.128/25"))))
                .isEqualTo("INVALID_ARGUMENT: subnet 10.0.1.128/25 overlaps 10.0.1.0/24 of network given (g)");
        Node.Builder node = Node.newBuilder().setId("n");
        node.getStatusBuilder().setAddr("10.8.0.7");
        cluster.put(Table.NODES, node.build());
        assertThat(refusalOf(() -> create(network("outside", "10.8.0.128/25"))))
                .isEqualTo(
                        "INVALID_ARGUMENT: subnet 10.8.0.128/25 overlaps the network of the machine of node n (10.8.0.7)");
        assertThat(create(network("beside", "10.9.1.0/24")).getId()).isNotEmpty();
    }

    @Test
    void aPredefinedNetworkStays() {
        NetworkSpec.Builder spec = network("bridge");
        spec.getAnnotationsBuilder().putLabels(PREDEFINED, "true");
        cluster.put(Table.NETWORKS, Network.newBuilder().setId("n").setSpec(spec).build());
        assertThat(refusalOf(() -> remove("n"))).isEqualTo(
                "FAILED_PRECONDITION: network n (bridge) is a swarm predefined network and cannot be removed");
    }

    @Test
    void aNetworkInUseStays() {
        String id = create(network("back")).getId();
        Service service = create(in("web", id));
        assertThat(refusalOf(() -> remove(id)))
                .isEqualTo("FAILED_PRECONDITION: network " + id + " is in use by service " + service.getId());
        Service apart = update(service, spec("web"));
        Task.Builder task = Task.newBuilder()
                .setId("t")
                .setServiceId(apart.getId())
                .setSpec(service.getSpec().getTask())
                .setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        Task running = cluster.put(Table.TASKS, task.build());
        assertThat(refusalOf(() -> remove(id)))
                .isEqualTo("FAILED_PRECONDITION: network " + id + " is in use by task t");
        cluster.replace(
                Table.TASKS, running.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        remove(id);
        assertThat(names()).isEmpty();
    }

    @Test
    void theTasksOfARemovedServiceDoNotHoldTheirNetwork() {
        String id = create(network("back")).getId();
        Task.Builder task = Task.newBuilder()
                .setId("t")
                .setServiceId("removed")
                .setSpec(in("web", id).getTask())
                .setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        cluster.put(Table.TASKS, task.build());
        remove(id);
        assertThat(names()).isEmpty();
    }

    @Test
    void theFirstPortOnEveryNodeMakesTheIngressNetwork() {
        create(publishing("local", 80, PublishMode.HOST));
        assertThat(names()).isEmpty();
        Service web = create(publishing("web", 8080, PublishMode.INGRESS));
        create(publishing("more", 8081, PublishMode.INGRESS));
        assertThat(names()).containsExactly("ingress");
        Network ingress = cluster.api.listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworks(0);
        assertThat(ingress.getSpec().getIngress()).isTrue();
        assertThat(ingress.getSpec().hasDriverConfig()).isTrue();
        assertThat(refusalOf(() -> remove(ingress.getId())))
                .startsWith("FAILED_PRECONDITION: ingress network cannot be removed because service ")
                .endsWith(" depends on it");
        assertThat(refusalOf(() -> update(web, in("web", ingress.getId())))).isEqualTo(
                "INVALID_ARGUMENT: Service cannot be explicitly attached to the ingress network \"ingress\"");
    }

    @Test
    void aRefusedServiceMakesNoNetwork() {
        create(spec("web"));
        assertThat(refusalOf(() -> create(publishing("web", 80, PublishMode.INGRESS)))).startsWith("ALREADY_EXISTS: ");
        assertThat(names()).isEmpty();
    }

    @Test
    void anotherNetworkWithTheNameOfIngressIsInItsWay() {
        create(network("ingress"));
        assertThat(refusalOf(() -> create(publishing("web", 80, PublishMode.INGRESS))))
                .startsWith("FAILED_PRECONDITION: service needs ingress network, but no ingress network is present");
        create(network("mesh").setIngress(true));
        assertThat(create(publishing("web", 80, PublishMode.INGRESS)).getId()).isNotEmpty();
    }

    @Test
    void aServiceNeedsNetworksThatThereAre() {
        assertThat(refusalOf(() -> create(in("web", "back")))).isEqualTo("NOT_FOUND: network back not found");
        Service web = create(in("web", create(network("back")).getId()));
        ServiceSpec.Builder second = web.getSpec().toBuilder();
        second.getTaskBuilder().addNetworksBuilder().setTarget("front");
        assertThat(refusalOf(() -> update(web, second))).isEqualTo("NOT_FOUND: network front not found");
    }

    @Test
    void aPortBelongsToOneService() {
        Service all = create(publishing("all", 80, PublishMode.INGRESS));
        Service local = create(publishing("local", 90, PublishMode.HOST));
        String ofAll = "INVALID_ARGUMENT: port '80' is already in use by service 'all' (" + all.getId()
                + ") as an ingress port";
        assertThat(refusalOf(() -> create(publishing("web", 80, PublishMode.INGRESS)))).isEqualTo(ofAll);
        assertThat(refusalOf(() -> create(publishing("web", 80, PublishMode.HOST)))).isEqualTo(ofAll);
        assertThat(refusalOf(() -> create(publishing("web", 90, PublishMode.INGRESS))))
                .isEqualTo("INVALID_ARGUMENT: port '90' is already in use by service 'local' (" + local.getId()
                        + ") as a host-published port");
        create(publishing("also", 90, PublishMode.HOST));
        ServiceSpec.Builder other = spec("udp");
        other.getEndpointBuilder().addPorts(port(80, PublishMode.INGRESS).setProtocol(Protocol.UDP));
        create(other);
        assertThat(cluster.store.view().count(Table.SERVICES)).isEqualTo(4);
    }

    /** A port is also taken when the allocator chose it for a service that named none. */
    @Test
    void aGivenPortCountsToo() {
        Service open = create(publishing("open", 0, PublishMode.INGRESS));
        Service.Builder given = cluster.get(Table.SERVICES, open.getId()).toBuilder();
        given.getEndpointBuilder().addPorts(port(30_000, PublishMode.INGRESS));
        Service stored = cluster.replace(Table.SERVICES, given.build());
        String refusal = "INVALID_ARGUMENT: port '30000' is already in use by service 'open' (" + open.getId()
                + ") as an ingress port";
        assertThat(refusalOf(() -> create(publishing("web", 30_000, PublishMode.HOST)))).isEqualTo(refusal);
        Service web = create(spec("web"));
        assertThat(refusalOf(() -> update(web, publishing("web", 30_000, PublishMode.HOST)))).isEqualTo(refusal);
        assertThat(update(stored, publishing("open", 30_000, PublishMode.INGRESS)).getId()).isEqualTo(open.getId());
    }

    @Test
    void aConflictThatIsThereAlreadyDoesNotHinderOtherChanges() {
        create(publishing("one", 80, PublishMode.INGRESS));
        Service two = cluster.put(
                Table.SERVICES,
                Service.newBuilder().setId("two").setSpec(publishing("two", 80, PublishMode.INGRESS)).build());
        ServiceSpec.Builder scaled = two.getSpec().toBuilder();
        scaled.getReplicatedBuilder().setReplicas(5);
        Service after = update(two, scaled);
        assertThat(after.getSpec().getReplicated().getReplicas()).isEqualTo(5);
        scaled.getEndpointBuilder().addPorts(port(81, PublishMode.INGRESS));
        String refusal = "INVALID_ARGUMENT: port '80' is already in use";
        assertThat(refusalOf(() -> update(after, scaled))).startsWith(refusal);
        assertThat(refusalOf(() -> update(two, scaled))).as("with an old version").startsWith(refusal);
    }

    @Test
    void aSubnetWithAFixedPurposeIsRefused() {
        for (String subnet : List.of("127.0.0.0/24", "169.254.111.0/24", "224.0.0.0/24", "0.0.0.0/0")) {
            assertThatThrownBy(() -> create(network("odd", subnet))).hasMessageContaining("reserved range");
        }
    }

    @Test
    void predefinedNetworksAreFoundAndUsedButNotRemoved() {
        GetNetworkRequest host = GetNetworkRequest.newBuilder().setNetworkId("host").build();
        assertThat(cluster.api.getNetwork(host).getNetwork().getSpec().getAnnotations().getLabelsMap())
                .containsKey(PREDEFINED);
        assertThat(create(in("probe", "host")).getId()).isNotEmpty();
        assertThatThrownBy(() -> remove("bridge")).hasMessageContaining("predefined network");
        ServiceSpec.Builder closed = in("closed", create(network("inner").setInternal(true)).getId());
        closed.getTaskBuilder().addNetworksBuilder().setTarget("bridge");
        closed.getTaskBuilder().getContainerBuilder().setImage("nginx");
        assertThatThrownBy(() -> create(closed)).hasMessageContaining("only way out");
        create(network("host"));
        assertThatThrownBy(() -> cluster.api.getNetwork(host)).as("the name is a stored network's")
                .hasMessageContaining("NOT_FOUND");
    }

    /** Comparing each port with each other one would take minutes, and hold up all writes. */
    @Test
    @Timeout(30)
    void twoServicesMayShareAllPortsBetweenThem() {
        for (int first : List.of(1, 32_001)) {
            ServiceSpec.Builder spec = spec("from-" + first);
            IntStream.range(first, first + 32_000)
                    .forEach(port -> spec.getEndpointBuilder().addPorts(port(port, PublishMode.INGRESS)));
            assertThat(create(spec).getId()).isNotEmpty();
        }
        assertThatThrownBy(() -> create(publishing("late", 64_000, PublishMode.HOST)))
                .hasMessageContaining("from-32001");
    }
}
