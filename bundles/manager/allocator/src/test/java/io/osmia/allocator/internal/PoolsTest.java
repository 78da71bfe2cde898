package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Table;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The choice of subnets, given the routes that the machines already have. */
class PoolsTest extends AllocatedCluster {

    private void machine(String routes) {
        Node.Builder node = Node.newBuilder().setId("n");
        node.getDescriptionBuilder().getEngineBuilder().putLabels(NetworkLabels.ROUTES, routes);
        store.update(1, tx -> tx.create(Table.NODES, node.build()));
    }

    @Test
    void routesAndNameServersOfNodesAreAvoidedUnlessANetworkAsksForThem() {
        machine("10.0.0.0/16,10.1.0.2/32");
        network("back", "");
        network("chosen", "10.0.0.0/24");
        network("ingress", "");
        start();
        assertThat(subnet("back")).isEqualTo("10.1.1.0/24");
        assertThat(subnet("chosen")).isEqualTo("10.0.0.0/24");
        assertThat(subnet("ingress")).isEqualTo("10.2.0.0/16");
    }

    @Test
    void theNextPrivateRangeServesWhenARouteCoversTheFirst() {
        machine("10.0.0.0/8,172.16.0.0/16");
        network("back", "");
        start();
        assertThat(subnet("back")).isEqualTo("172.17.0.0/24");
    }

    @Test
    void aNetworkWaitsWithTheReasonUntilThePoolHasRoom() {
        machine("10.0.0.0/8");
        Cluster.Builder cluster =
                Cluster.newBuilder().setId("c").addDefaultAddressPool("10.8.0.0/16").setSubnetSize(26);
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default");
        store.update(1, tx -> tx.create(Table.CLUSTERS, cluster.build()));
        network("back", "");
        service("web", in("back"));
        task("t", "web");
        start();
        assertThat(task("t").getStatus().getErr()).contains("--default-addr-pool");
        store.update(1, tx -> tx.update(Table.CLUSTERS, Objects.requireNonNull(tx.get(Table.CLUSTERS, "c")).toBuilder()
                .addDefaultAddressPool("192.168.64.0/20")
                .build()));
        simulation.settle();
        assertThat(subnet("back")).isEqualTo("192.168.64.0/26");
    }
}
