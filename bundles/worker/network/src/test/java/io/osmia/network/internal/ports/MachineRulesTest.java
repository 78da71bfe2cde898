package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.kernel.RuleTable;
import io.osmia.network.internal.overlay.Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineRulesTest {

    private static final List<PortPublication> PUBLISHED = List.of(new PortPublication("s_a", List.of(
            new Port("tcp", 8080, 80, true), new Port("tcp", 4242, 80, false), new Port("tcp", 80, 80, false),
            new Port("tcp", 8081, 80, false), new Port("udp", 4789, 80, false), new Port("udp", 40000, 80, false)),
            List.of("10.1.0.7")));

    @Test
    void aPortOnWhichTheMachineItselfListensIsLeftToIt(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("tcp"), """
                  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid
                   0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0
                   1: 00000000:1092 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0
                   2: 0201A8C0:0050 0301A8C0:0050 01 00000000:00000000 00:00000000 00000000     0
                """);
        Files.writeString(folder.resolve("tcp6"), """
                   0: 00000000000000000000000000000000:1092 00000000000000000000000000000000:0000 0A 0
                   1: 00000000000000000000000001000000:0050 00000000000000000000000000000000:0000 0A 0
                   2: 0000000000000000FFFF00000201A8C0:1F91 00000000000000000000000000000000:0000 0A 0
                """);
        Files.writeString(folder.resolve("udp"), """
                  100: 00000000:12B5 00000000:0000 07 00000000:00000000 00:00000000 00000000     0
                  101: 00000000:9C40 00000000:0000 07 00000000:00000000 00:00000000 00000000     0
                """);
        Set<ListeningPort> listeners = ListeningPort.in(folder);
        assertThat(listeners).filteredOn(ListeningPort::ipv6).extracting(ListeningPort::address)
                .containsExactly("::", "0:0:0:0:0:0:0:1");
        listeners.removeIf(ListeningPort::ipv6);
        MachineRules rules = new MachineRules(PUBLISHED, listeners);
        assertThat(rules.conflicts()).extracting(ListeningPort::key).containsExactly("tcp . 4242", "udp . 4789");
        RuleTable table = rules.table(Map.of("eth0", List.of("eth1")));
        assertThat(table.changeFrom(table.withoutParts())).isEqualTo("""
                add element ip osm_node ports { tcp . 80, tcp . 8080, tcp . 8081, udp . 40000 }
                add element ip osm_node programs { 127.0.0.1 . tcp . 8080, 192.168.1.2 . tcp . 8081 }
                add element ip osm_node sourced { tcp . 8080 }
                add element ip osm_node unrouted { "eth0" . "eth1" }
                """);
        assertThat(table.replacement()).doesNotContain("10.1.");
    }

    @Test
    void flowsFollowThePorts() {
        String own = "192.168.1.2";
        assertThat(new MachineRules(PUBLISHED, Set.of(new ListeningPort("udp", 4789, "127.0.0.53"))).stale(Set.of(own)))
                .accepts(new Flow("udp", own, 40000, own, 40000),
                        new Flow("udp", "127.0.0.1", 4789, "127.0.0.1", 4789),
                        new Flow("udp", own, 514, Gateway.ADDRESS, 514),
                        new Flow("tcp", own, 80, "10.1.0.7", 80))
                .rejects(new Flow("udp", own, 40000, Gateway.ADDRESS, 40000),
                        new Flow("udp", "127.0.0.53", 4789, "127.0.0.53", 4789),
                        new Flow("udp", "192.168.1.9", 40000, "192.168.1.9", 40000),
                        new Flow("udp", own, 53, "172.17.0.2", 53),
                        new Flow("tcp", own, 80, own, 80),
                        new Flow("tcp", own, 514, Gateway.ADDRESS, 514));
    }

    @Test
    void aMachineReportsItsRoutesAndNameServers() {
        assertThat(MachineFacts.routes("""
                Iface Destination Gateway Flags RefCnt Use Metric Mask
                eth0 00000000 0100000A 0003 0 0 0 00000000
                tun0 00000080 0100000A 0003 0 0 0 00000080
                eth0 0000000A 00000000 0001 0 0 0 0000FFFF
                eth0 0005000A 00000000 0001 0 0 0 00FFFFFF
                osm0 726FFEA9 00000000 0001 0 0 0 FEFFFFFF
                osm4096 0000070A 00000000 0001 0 0 0 00FFFFFF
                docker0 000011AC 00000000 0001 0 0 0 0000FFFF
                """.lines().toList(), List.of("127.0.0.53", "10.0.0.2", "10.9.0.2", "fd00::1")))
                .isEqualTo("10.0.0.0/16,172.17.0.0/16,10.9.0.2/32");
    }

    @Test
    void flowsOfUdpEndAtAnAddressThatThePortHasLost() {
        Port port = new Port("udp", 53, 53, false).on(List.of("127.0.0.1"));
        MachineRules rules = new MachineRules(List.of(new PortPublication("s_a", List.of(port), List.of())), Set.of());

        assertThat(rules.stale(Set.of("192.168.1.2")))
                .accepts(new Flow("udp", "192.168.1.2", 53, Gateway.ADDRESS, 53))
                .rejects(new Flow("udp", "127.0.0.1", 53, Gateway.ADDRESS, 53));
    }
}
