package io.osmia.network.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.Finding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirewallTest {

    private static String table(String name, String chain, String hook, String... rules) {
        return "table %s {\n\tchain %s {\n\t\ttype filter hook %s priority filter; policy drop;\n\t\t%s\n\t}\n}\n"
                .formatted(name, chain, hook, String.join("\n\t\t", rules));
    }

    private static Optional<String> remedy(String ruleset, String protocol, int port) {
        return new Firewall(ruleset, "").input(protocol, port).map(Finding::remedy);
    }

    @Test
    void aClosedPortIsNamedWithTheCommandOfTheFirewallInUse() {
        assertThat(remedy("", "udp", 4789)).isEmpty();
        assertThat(remedy(table("ip filter", "INPUT", "input", "jump ufw-before-input"), "udp", 4789))
                .contains("ufw allow 4789/udp");
        assertThat(remedy(table("inet filter", "input", "input", "tcp dport 4789 accept", "ip saddr 127.0.0.1 accept"),
                "udp", 4789))
                .contains("nft insert rule inet filter input udp dport 4789 accept");
        assertThat(new Firewall("", "-P INPUT ACCEPT\n-A INPUT -j REJECT\n").input("tcp", 4242).map(Finding::remedy))
                .contains("iptables-legacy -I INPUT -p tcp --dport 4242 -j ACCEPT");
    }

    @Test
    void listsRangesAndTrustedAddressesOpenAPort() {
        for (String rule : List.of("udp dport 4789 accept", "udp dport { 53, 4700-4800 } accept",
                "ip saddr 10.0.0.0/16 accept")) {
            assertThat(remedy(table("inet filter", "input", "input", rule), "udp", 4789)).as(rule).isEmpty();
        }
    }

    @Test
    void onlyAForwardChainOutsideIptablesNeedsTheOperator() {
        String rules = table("ip filter", "FORWARD", "forward")
                + table("inet done", "forward", "forward", "iifname \"osm0\" accept")
                + table("inet filter", "forward", "forward");
        assertThat(new Firewall(rules, "").forwarding(true)).extracting(Finding::remedy).containsExactly(
                "nft insert rule inet filter forward iifname osm0 accept && nft insert rule inet filter forward oifname osm0 accept");
    }
}
