package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.osmia.control.internal.TestCluster;
import io.osmia.control.internal.rules.ClusterRules;
import io.osmia.model.Ownership;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.machine.ForkedStore;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.SetTeamRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the limits that the launcher gives a manager. The configs share their bytes, so a full store costs no memory. */
class SharedResourcesTest {

    private static final ByteString DATA = ByteString.copyFrom(new byte[1_000_000]);

    private static final String HEAP = "osmia.limits.heap";

    private final ForkedStore store = new ForkedStore(() -> Instant.EPOCH);
    private int ids;
    private final StoreAccess access = new StoreAccess(store, 1, () -> Instant.EPOCH, () -> "id" + ids++);
    private final ServiceCalls services = new ServiceCalls(access, TestCluster.placements());

    /** Otherwise the limits, and the work to reach them, would grow with the machine's memory. */
    @BeforeAll
    static void setLimits() {
        System.setProperty(HEAP, Long.toString(512L << 20));
    }

    @AfterAll
    static void resetLimits() {
        System.clearProperty(HEAP);
    }

    @BeforeEach
    void teams() {
        Stream.of("shop", "bank").forEach(name -> new TeamCalls(access)
                .set(SetTeamRequest.newBuilder().setTeam(Team.newBuilder().setName(name).addStacks(name)).build()));
    }

    private <T extends Message> void create(String team, Table<T> table, T object) {
        store.update(1,
                tx -> new TeamTx(tx,
                        team.isEmpty() ? TeamScope.ALL : new TeamScope(true, Teams.named(tx, team).stream().toList()))
                        .create(table, object));
    }

    private Annotations.Builder named(String team) {
        return Annotations.newBuilder().setName(team + "_n" + ids++).putLabels(Ownership.STACK_LABEL, team);
    }

    private ServiceSpec.Builder service(String team) {
        return spec("any").setAnnotations(named(team));
    }

    private Config config(String team, int bytes) {
        return Config.newBuilder().setId("id" + ids++)
                .setSpec(ConfigSpec.newBuilder().setAnnotations(named(team)).setData(DATA.substring(0, bytes))).build();
    }

    private ServiceSpec.Builder routes(ServiceSpec.Builder spec) {
        spec.getAnnotationsBuilder().putLabels("osmia.route",
                IntStream.range(0, 100).mapToObj(_ -> "r" + ids++ + ".test:80").collect(Collectors.joining(",")));
        return spec;
    }

    private void take(String team, String resource) {
        ServiceSpec.Builder spec = service(team);
        switch (resource) {
            case "KiB" -> create(team, Table.CONFIGS, config(team, DATA.size()));
            case "tasks" -> spec.getReplicatedJobBuilder().setTotalCompletions(9_000).setMaxConcurrent(1);
            case "dynamic ports" -> IntStream.range(1, 200)
                    .forEach(port -> spec.getEndpointBuilder().addPortsBuilder().setTargetPort(port));
            case "routes" -> routes(spec);
            default -> {
                Network.Builder network = Network.newBuilder().setId("id" + ids++);
                network.getSpecBuilder().setAnnotations(named(team)).getIpamBuilder().addConfigsBuilder()
                        .setSubnet("10." + store.view().count(Table.NETWORKS) + ".0.0/16");
                create(team, Table.NETWORKS, network.build());
            }
        }
        create(team, Table.SERVICES, Service.newBuilder().setId("id" + ids++).setSpec(spec).build());
    }

    private static String repeatUntilRefused(Runnable change) {
        return Assertions.catchThrowable(() -> IntStream.range(0, 5_000).forEach(_ -> change.run())).getMessage();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KiB", "tasks", "dynamic ports", "routes", "addresses"})
    void aTeamLeavesSomeForOthers(String resource) {
        assertThat(repeatUntilRefused(() -> take("shop", resource))).contains("team shop would use", resource);

        take("bank", resource);
    }

    private Service create(ServiceSpec.Builder spec) {
        return services.create(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService();
    }

    @Test
    void routesHaveALimitForOperatorsToo() {
        assertThat(repeatUntilRefused(() -> create(routes(service("shop")))))
                .contains("1100 routes, the limit is 1000", "osmia.limit.routes=");
        limit("routes", "1200");
        assertThat(repeatUntilRefused(() -> create(routes(service("shop")))))
                .contains("1300 routes, the limit is 1200");
    }

    @Test
    void theShareIsAdjustable() {
        assertThat(repeatUntilRefused(() -> take("shop", "routes"))).contains("is 750", "osmia.limit.team-share=");
        limit("team-share", "90");
        assertThat(repeatUntilRefused(() -> take("shop", "routes"))).contains("is 900", "90 %");
    }

    @Test
    void aShareOfAllIsNotChecked() {
        limit("team-share", "100");
        IntStream.range(0, 11).forEach(_ -> take("shop", "routes"));
        assertThat(store.view().count(Table.SERVICES)).isEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "101", "90%", "-1", "99999999999"})
    void anInvalidShareIsRefusedAndAStoredOneIsTheDefault(String value) {
        assertThat(ClusterRules.check(limit("team-share", value))).get().asString().contains("from 1 to 100");
        assertThat(repeatUntilRefused(() -> take("shop", "routes"))).contains("is 750");
    }

    private ClusterSpec limit(String name, String value) {
        Cluster.Builder cluster = Cluster.newBuilder().setId("c");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default").putLabels("osmia.limit." + name, value);
        create("", Table.CLUSTERS, cluster.build());
        return cluster.getSpec();
    }

    private static UpdateServiceRequest.Builder update(Service service) {
        return UpdateServiceRequest.newBuilder().setServiceId(service.getId())
                .setServiceVersion(service.getMeta().getVersion())
                .setSpec(service.getSpec());
    }

    @Test
    void aFullStoreTakesRemovalsRollbacksAndDrains() {
        create("", Table.NODES, Node.newBuilder().setId("n").build());
        Service other = create(service("bank"));
        ServiceSpec.Builder spec = service("bank");
        spec.getAnnotationsBuilder().putLabels("large", "x".repeat(50_000));
        Service large = create(spec);
        spec.getAnnotationsBuilder().removeLabels("large");
        Service small = services.update(update(large).setSpec(spec).build()).getService();
        for (int bytes : List.of(DATA.size(), 10_000, 1)) {
            assertThat(repeatUntilRefused(() -> create("", Table.CONFIGS, config("shop", bytes))))
                    .contains("the limit is");
        }

        assertThat(services.update(update(small).setRollback(UpdateServiceRequest.Rollback.PREVIOUS).build())
                .getService().getSpec())
                .isEqualTo(large.getSpec());
        store.update(1, tx -> tx.update(Table.NODES, tx.get(Table.NODES, "n").toBuilder()
                .setSpec(NodeSpec.newBuilder().setAvailability(NodeSpec.Availability.DRAIN)).build()));
        services.remove(RemoveServiceRequest.newBuilder().setServiceId(other.getId()).build());

        assertThat(store.view().count(Table.SERVICES)).isOne();
    }
}
