package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.RoleAddresses;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RoleAddressesTest extends AllocatedCluster {

    private static Consumer<ServiceSpec.Builder> roles(String... names) {
        return spec -> {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder().clearLabels();
            List.of(names).forEach(name -> container.putLabels("osmia.role." + name, "tcp://:80"));
        };
    }

    private Map<String, String> addressesOfRoles() {
        return RoleAddresses.of(service("pg").getEndpoint().getVirtualIps(0));
    }

    @Test
    void aRoleHoldsItsAddressUnderANewLeaderUntilItIsRemoved() {
        network("back", "10.0.0.0/29");
        service("pg", in("back").andThen(roles("a", "b", "c", "d")));
        start();
        Map<String, String> before = addressesOfRoles();
        assertThat(before.values()).hasSize(4).doesNotHaveDuplicates();

        loseLeader();
        task("t", "pg");
        start();
        assertThat(addresses("t")).as("the network is full").isEmpty();

        change("pg", roles("b", "c", "d"));
        assertThat(addresses("t")).containsExactly(before.remove("a"));
        assertThat(addressesOfRoles()).isEqualTo(before);
    }
}
