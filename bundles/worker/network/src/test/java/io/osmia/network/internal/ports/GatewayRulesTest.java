package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.task.ReturnPath;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class GatewayRulesTest {

    private final NetworkState state = Facts.state(
            Facts.INGRESS,
            Facts.peer("ingress", "me", "10.1.0.9", "192.168.0.1"),
            Facts.peer("ingress", "other", "10.1.2.3", "192.168.0.2"),
            Facts.network("secret", 5000, "10.2.0.0/24"),
            Facts.peer("secret", "me", "10.2.0.9", "192.168.0.1"),
            Facts.publishing("web", Facts.tcp(8080, 80).setPreserveSource(true), Facts.udp(5353, 53)),
            Facts.publishing("idle", Facts.tcp(9090, 90)),
            Facts.task("ingress", "a", "web", "me", "10.1.0.7", true),
            Facts.task("ingress", "b", "web", "other", "10.1.0.8", true),
            Facts.task("ingress", "c", "web", "other", "10.1.0.6", false));

    private List<PortPublication> publications(PortPublication... ofTasks) {
        return PortPublication.all(state.joined(), List.of(ofTasks));
    }

    private String parts(List<PortPublication> publications) throws IOException {
        RuleTable table = GatewayRules.table(state.joined(), publications);
        return table.changeFrom(table.withoutParts());
    }

    @Test
    void portsLeadToTheTasksThatServeAndOnlyOpenNetworksLeadOut() throws IOException {
        String target =
                "dnat to numgen inc mod 2 map { 0 : 10.1.0.7, 1 : 10.1.0.8 } : meta l4proto . th dport map @targets";
        assertThat(parts(publications()).lines()).containsExactly(
                "add chain ip osm_gateway s_web",
                "flush chain ip osm_gateway s_web",
                "add rule ip osm_gateway s_web meta l4proto tcp " + target,
                "add rule ip osm_gateway s_web meta l4proto udp " + target,
                "add element ip osm_gateway outgoing { \"osm4097\" }",
                "add element ip osm_gateway ports { tcp . 8080 : goto s_web, udp . 5353 : goto s_web }",
                "add element ip osm_gateway sourced { tcp . 8080 }",
                "add element ip osm_gateway targets { tcp . 8080 : 80, udp . 5353 : 53 }");
    }

    @Test
    void anOutdatedTaskIsReachedOnItsOwnTargetsAndAloneOnAKeptPort() throws IOException {
        state.learn(Facts.news(Facts.publishing("web", Facts.udp(5353, 53), Facts.tcp(8079, 79).setKept(true)),
                Facts.with(Facts.task("ingress", "c", "web", "other", "10.1.0.6", true), task -> task
                        .getOwnTrafficBuilder().addPorts(Facts.udp(5353, 54)).addPorts(Facts.tcp(8079, 79)))));

        assertThat(parts(publications()).lines().filter(line -> line.startsWith("add rule"))).containsExactly(
                "add rule ip osm_gateway s_web_tcp8079 meta l4proto tcp dnat to numgen inc mod 1 map { 0 : 10.1.0.6 }"
                        + " : meta l4proto . th dport map @targets",
                "add rule ip osm_gateway s_web_udp5353 meta l4proto udp numgen inc mod 3 < 2"
                        + " dnat to numgen inc mod 2 map { 0 : 10.1.0.7, 1 : 10.1.0.8 } : 53",
                "add rule ip osm_gateway s_web_udp5353 meta l4proto udp dnat to numgen inc mod 1 map { 0 : 10.1.0.6 } : 54");
        assertThat(GatewayRules.stale(GatewayRules.withUdp(publications())))
                .accepts(new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.6", 53))
                .rejects(new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.6", 54),
                        new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.7", 53));
    }

    @Test
    void aPortOnlyForIpv6IsNeverOpenOnIpv4() {
        Port port = new Port("tcp", 7011, 80, false);
        PortPublication task = new PortPublication("t_x",
                List.of(port.on(List.of("::")), port.publishedAt(7012).on(List.of("::", "127.0.0.1"))), List.of());
        assertThat(publications(task).getLast().ports()).map(one -> one.isOpenOn("192.168.0.1"))
                .containsExactly(false, false);
        assertThat(PortPublication.all(List.of(), List.of(task))).as("the setting is unknown").containsExactly(task);

        state.learn(Facts.news(Facts.INGRESS.toBuilder()
                .setNetwork(Facts.INGRESS.getNetwork().toBuilder().setPublishIpv6(true)).build()));
        assertThat(publications(task)).contains(task);
    }

    @Test
    void portsThatNoKernelCanHaveAndPortsOfOthersAreLeftOut() {
        state.learn(Facts
                .news(Facts.publishing("odd", Facts.tcp(1, 1).setProtocolValue(7), Facts.tcp(2, 0), Facts.tcp(3, 3))));
        PortPublication late = new PortPublication("t_x", List.of(new Port("tcp", 8080, 1, true)), List.of("10.2.0.4"));
        assertThat(publications(late)).flatMap(PortPublication::ports).map(Port::key)
                .containsExactly("tcp . 9090", "tcp . 3", "tcp . 8080", "udp . 5353");
    }

    @Test
    void aFlowIsStaleUnlessItLeadsToATaskThatServes() {
        Predicate<Flow> stale = GatewayRules.stale(GatewayRules.withUdp(publications()));
        assertThat(stale)
                .accepts(new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.6", 53),
                        new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.7", 54),
                        new Flow("udp", Gateway.ADDRESS, 1111, "10.1.0.7", 53))
                .rejects(new Flow("udp", Gateway.ADDRESS, 5353, "10.1.0.7", 53),
                        new Flow("tcp", Gateway.ADDRESS, 8080, "10.1.0.6", 80),
                        new Flow("udp", "192.168.0.7", 5353, "192.168.0.7", 5353));
    }

    @Test
    void aTaskThatSeesTheClientAnswersThroughTheNodeOfThePacket() {
        KnownNetwork ingress = state.get("ingress").orElseThrow();
        assertThat(ingress.tasksWithSource()).containsExactly("a");
        assertThat(ReturnPath.rules(ingress.nodes()))
                .contains("{ 02:42:0a:01:00:09 : 0x10009, 02:42:0a:01:02:03 : 0x10203 }");
    }
}
