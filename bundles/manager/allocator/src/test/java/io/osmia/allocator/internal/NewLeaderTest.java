package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.TaskState;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A new leader restores the former leader's allocations before it allocates anything itself. */
class NewLeaderTest extends AllocatedCluster {

    @Test
    void anotherLeaderTakesOverWhatWasGiven() {
        network("ingress", "");
        network("back", "");
        service("web", in("back").andThen(publishing(0)));
        task("t", "web");
        node("n", "192.168.0.1");
        start();
        Endpoint before = service("web").getEndpoint();
        loseLeader();
        network("later", "");
        service("next", in("back").andThen(publishing(0)));
        task("u", "web");
        start();
        assertThat(service("web").getEndpoint()).isEqualTo(before);
        assertThat(ports("next")).containsExactly(30_001);
        Set<String> all = new HashSet<>(addresses("t"));
        assertThat(addresses("u")).allMatch(all::add);
    }

    @Test
    void virtualAddressesAreNotGivenToTasks() {
        network("back", "");
        start();
        service("web", in("back"));
        service("db", in("back"));
        simulation.settle();
        Endpoint before = service("db").getEndpoint();
        loseLeader();
        task("t", "web");
        start();
        assertThat(addresses("t")).containsExactly("10.0.0.4/24");
        assertThat(service("db").getEndpoint()).as("a service without an endpoint of its own in the spec")
                .isEqualTo(before);
    }

    @Test
    void aNetworkWithoutSubnetDoesNotTakeThatOfAnother() {
        network("b", "");
        start();
        loseLeader();
        network("a", "");
        start();
        assertThat(subnet("b")).isEqualTo("10.0.0.0/24");
        assertThat(subnet("a")).isEqualTo("10.0.1.0/24");
    }

    @Test
    void aNodeGetsTheAddressesThatItStillLacks() {
        network("ingress", "");
        network("back", "");
        node("n", "192.168.0.1");
        start();
        service("web", in("back"));
        task("t", "web");
        simulation.settle();
        String before = address("n", 0);
        loseLeader();
        move("t", TaskState.ASSIGNED, "n");
        assertThat(attachments("n")).containsExactly("ingress");
        start();
        assertThat(attachments("n")).containsExactly("back", "ingress");
        assertThat(address("n", 1)).isEqualTo(before);
        assertThat(address("n", 0)).isNotIn(addresses("t"));
    }

    private String address(String node, int attachment) {
        Node stored = Objects.requireNonNull(store.view().get(Table.NODES, node));
        return stored.getAttachments(attachment).getAddresses(0);
    }
}
