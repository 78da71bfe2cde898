package io.osmia.addon.routes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.Ipv6Visitors;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyFlagsTest {

    @Test
    void nodesSendTheProxyProtocolOnlyToEntryPointsThatTrustThem() {
        ProxyFlags own = new ProxyFlags(List.of("--entryPoints.a.address=:80", "--entryPoints.b.address=:443",
                "--entryPoints.mail.address=:25", "--entrypoints.b.proxyprotocol.trustedips=192.0.2.1"));

        ProxyFlags completed = own.withIpv6Clients();

        assertThat(Ipv6Visitors.proxyProtocolPorts(own.flags())).isEmpty();
        assertThat(Ipv6Visitors.proxyProtocolPorts(completed.flags())).containsExactly(80, 443);
        assertThat(completed.flags()).contains("--entrypoints.b.proxyprotocol.trustedips=192.0.2.1,240.111.0.0/16");
        assertThat(completed.withIpv6Clients()).isEqualTo(completed);
    }
}
