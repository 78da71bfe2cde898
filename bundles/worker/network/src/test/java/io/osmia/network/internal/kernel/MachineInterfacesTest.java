package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.MachineInterfaces.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineInterfacesTest {

    @Test
    void theAddressBesideTheDefaultRouterIsFirst() {
        List<Address> addresses = List.of(new Address("eth1", "10.0.5.1", 24, 1450),
                new Address("eth0", "10.19.0.5", 16, 1500), new Address("eth0", "192.0.2.7", 24, 1500));
        assertThat(MachineInterfaces.label(addresses, List.of("Iface Destination Gateway Flags RefCnt Use Metric Mask",
                "eth1 00000000 FE05000A 0003 0 0 200 00000000", "eth0 00000000 010200C0 0003 0 0 100 00000000")))
                .isEqualTo("192.0.2.7:1500,10.19.0.5:1500,10.0.5.1:1450");
        assertThat(MachineInterfaces.label(addresses, List.of())).startsWith("10.0.5.1:1450,");
    }
}
