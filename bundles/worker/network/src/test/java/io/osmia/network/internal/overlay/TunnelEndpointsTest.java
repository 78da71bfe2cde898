package io.osmia.network.internal.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.NetworkPeer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TunnelEndpointsTest {

    private static final NetworkPeer OWN = NetworkPeer.newBuilder().setMachine("192.0.2.1").build();
    private static final NetworkPeer HOME = NetworkPeer.newBuilder().setKey("k").setMachine("203.0.113.7")
            .setSecondAddress("192.168.1.2").setBehindNat(true).build();
    private static final String PUBLIC = "203.0.113.7:51820";
    private static final String PRIVATE = "192.168.1.2:51820";
    private static final String LEARNED = "203.0.113.7:40123";

    private final TunnelEndpoints endpoints = new TunnelEndpoints();

    private static String dump(String endpoint, int received) {
        return "private\tpublic\t51820\toff\nk\t(none)\t" + endpoint + "\tfd00::1/128\t0\t" + received + "\t148\t25\n";
    }

    @Test
    void theAddressesOfAPeerAreTriedInTurnUntilItSends() {
        assertThat(endpoints.keep(OWN, List.of(HOME), "")).containsValue(PUBLIC);
        assertThat(endpoints.next(Set.of(), dump(PUBLIC, 0))).containsValue(PRIVATE);
        assertThat(endpoints.next(Set.of(), dump(PRIVATE, 0))).containsValue(PUBLIC);
        assertThat(endpoints.next(Set.of(), dump(LEARNED, 92))).isEmpty();
        assertThat(endpoints.hasUnheard()).isFalse();
    }

    @Test
    void nodesOfOnePrivateNetworkStayInIt() {
        NetworkPeer neighbour =
                NetworkPeer.newBuilder().setKey("k").setMachine("10.0.5.2").setSecondAddress("203.0.113.7").build();

        endpoints.keep(OWN.toBuilder().setMachine("10.0.5.1").build(), List.of(neighbour), "");
        assertThat(endpoints.next(Set.of("k"), dump("10.0.5.2:51820", 0))).isEmpty();

        endpoints.keep(OWN, List.of(neighbour), "");
        assertThat(endpoints.next(Set.of("k"), dump("10.0.5.2:51820", 0))).containsValue(PUBLIC);
    }

    @Test
    void aPeerMayBeKnownByIpv6() {
        assertThat(endpoints.keep(OWN, List.of(HOME.toBuilder().setMachine("2001:db8::7").build()), dump("(none)", 0)))
                .containsValue("[2001:db8:0:0:0:0:0:7]:51820");
        assertThat(endpoints.next(Set.of(), dump("[2001:db8::7]:51820", 0))).containsValue(PRIVATE);
    }

    @Test
    void nodesBehindOneRouterBeginWithTheirPrivateAddresses() {
        assertThat(endpoints.keep(HOME, List.of(HOME), "")).containsValue(PRIVATE);
    }

    @Test
    void aLearnedEndpointStaysUntilItsPeerIsSilentAndSendsNothing() {
        assertThat(endpoints.keep(OWN, List.of(HOME), dump(LEARNED, 92))).isEmpty();
        assertThat(endpoints.keep(OWN, List.of(HOME.toBuilder().setMachine("203.0.113.8").build()), dump(LEARNED, 92)))
                .isEmpty();
        assertThat(endpoints.next(Set.of("k"), dump(LEARNED, 124))).isEmpty();
        assertThat(endpoints.next(Set.of(), dump(LEARNED, 124))).isEmpty();
        assertThat(endpoints.next(Set.of("k"), dump(LEARNED, 124))).containsValue("203.0.113.8:51820");
    }

    @Test
    void aPeerWithoutNatIsFollowedToItsNewAddressAtOnce() {
        NetworkPeer.Builder peer = HOME.toBuilder().setBehindNat(false);
        endpoints.keep(OWN, List.of(peer.build()), "");
        assertThat(endpoints.keep(OWN, List.of(peer.setMachine("10.0.5.2").build()), dump(PUBLIC, 92)))
                .containsValue("10.0.5.2:51820");
    }
}
