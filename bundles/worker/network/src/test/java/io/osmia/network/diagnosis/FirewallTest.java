package io.osmia.network.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The JSON is that of nft 1.0.6, with single quotes and without handles. */
class FirewallTest {

    private static final String ACCEPT = "{'accept': null}";

    private static String chain(String table, String hook, String policy, String... rules) {
        String place = "'family': '%s', 'table': '%s'".formatted((Object[]) table.split(" ", -1));
        String name = table.equals("ip filter") ? "FORWARD" : hook;
        return "{'chain': {%s, 'name': '%s', 'hook': '%s', 'policy': '%s'}}".formatted(place, name, hook, policy)
                + Stream.of(rules)
                        .map(rule -> ", {'rule': {%s, 'chain': '%s', 'expr': [%s]}}".formatted(place, name, rule))
                        .collect(Collectors.joining());
    }

    private static String accepting(String protocol, String field, String value) {
        return "{'match': {'op': '==', 'left': {'payload': {'protocol': '%s', 'field': '%s'}}, 'right': %s}}, "
                .formatted(protocol, field, value) + ACCEPT;
    }

    private static Firewall nft(String... objects) {
        return new Firewall(new NftRuleset("{'nftables': [" + String.join(",", objects) + "]}"), Map.of(), List.of());
    }

    private static Firewall iptables(String program, String rules) {
        return new Firewall(nft().ruleset(), Map.of(program, rules), List.of("10.0.5.2", "10.0.5.3"));
    }

    @Test
    void vxlanIsOpenedToNodesAloneWithTheCommandOfTheFirewallInUse() {
        assertThat(nft().input("udp", 4789)).isEmpty();
        assertThat(iptables("iptables", "-P INPUT DROP\n-A INPUT -j ufw-before-input").input("udp", 4789)
                .map(Finding::remedy))
                .contains("for node in 10.0.5.2 10.0.5.3; do ufw allow from $node to any port 4789 proto udp; done");
        assertThat(nft(chain("inet filter", "input", "drop", accepting("tcp", "dport", "4789"),
                accepting("ip", "saddr", "'127.0.0.1'"))).input("udp", 4789).map(Finding::remedy))
                .contains("nft insert rule inet filter input ip saddr SUBNET_OF_THE_NODES udp dport 4789 accept");
    }

    @Test
    void aFinalRefusalClosesPortsOfItsFamily() {
        Firewall legacy = iptables("iptables-legacy", "-P INPUT ACCEPT\n-A INPUT -j REJECT\n");
        Firewall firewalld = nft(chain("inet firewalld", "input", "accept", "{'reject': {'type': 'icmpx'}}"));

        assertThat(legacy.input("tcp", 4242).map(Finding::remedy))
                .contains("iptables-legacy -I INPUT -p tcp --dport 4242 -j ACCEPT");
        assertThat(legacy.ipv6Input("tcp", 443)).isEmpty();
        assertThat(firewalld.ipv6Input("tcp", 443).map(Finding::remedy))
                .contains("firewall-cmd --permanent --add-port=443/tcp && firewall-cmd --reload");
    }

    @Test
    void listsRangesSetsAndTrustedAddressesOpenAPort() {
        String set = "{'set': {'family': 'inet', 'table': 'filter', 'name': 'open', 'elem': [4789]}}";
        for (String rule : List.of(accepting("udp", "dport", "4789"), accepting("th", "dport", "'@open'"),
                accepting("udp", "dport", "{'set': [53, {'range': [4700, 4800]}]}"),
                accepting("ip", "saddr", "{'prefix': {'addr': '10.0.0.0', 'len': 16}}"))) {
            assertThat(nft(set, chain("inet filter", "input", "drop", rule)).input("udp", 4789)).as(rule).isEmpty();
        }
    }

    @Test
    void onlyAForwardChainOutsideIptablesNeedsTheOperator() {
        Firewall firewall = nft(chain("ip filter", "forward", "drop"), chain("inet filter", "forward", "drop"),
                chain("inet done", "forward", "drop",
                        "{'match': {'op': '==', 'left': {'meta': {'key': 'iifname'}}, 'right': 'osm0'}}, " + ACCEPT));

        assertThat(firewall.forwarding(true)).extracting(Finding::remedy).containsExactly(
                "nft insert rule inet filter forward iifname osm0 accept && nft insert rule inet filter forward oifname osm0 accept");
    }
}
