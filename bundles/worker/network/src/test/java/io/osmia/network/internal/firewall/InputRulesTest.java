package io.osmia.network.internal.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;

/** The ports that a node reports as admitted. {@code PublishedPortsIT} sends packets through the real firewalls. */
class InputRulesTest {

    @Test
    void ufwAdmitsWhatNoEarlierRuleDeniesToAllClients() {
        String rules = """
                -A ufw-user-input -p tcp --dport 8001 -j DROP
                -A ufw-user-input -p tcp --dport 8002 -s 192.0.2.7 -j DROP
                -A ufw-user-input -p tcp -m multiport --dports 443,8000:8003 -j ACCEPT -m comment --comment 'dapp_Web'
                -A ufw-user-input -i eth1 -p udp --dport 53 -s 10.0.5.0/24 -j ACCEPT
                -A ufw-user-input -p tcp --dport 22 -m conntrack --ctstate NEW -m recent --set
                -A ufw-user-input -p tcp --dport 22 -j ufw-user-limit-accept
                -A ufw-user-input -p esp -j ACCEPT
                -A ufw-user-forward -p tcp --dport 9000 -j ACCEPT
                """;

        assertThat(Ufw.translate(rules, false).label()).isEqualTo("ufw:22/tcp,443/tcp,8000/tcp,8002-8003/tcp,53/udp");
        assertThat(Ufw.translate(rules, true).admitted()).contains("1-8000/tcp,8002-65535/tcp");
    }

    @Test
    void firewalldAdmitsThePortsOfTheZonesInUse() {
        String table = """
                table inet firewalld {
                \tchain filter_INPUT {
                \t\ttype filter hook input priority filter + 10; policy accept;
                \t\tiifname "osm0" goto filter_IN_trusted
                \t\tgoto filter_IN_public
                \t}
                \tchain filter_IN_public {
                \t\ttcp dport 22 accept
                \t\tip6 daddr fe80::/64 udp dport 546 accept
                \t\tudp dport 5000-5009 accept
                \t\treject with icmpx admin-prohibited
                \t}
                \tchain filter_IN_home {
                \t\ttcp dport 445 accept
                \t}
                }
                """;

        assertThat(Firewalld.translate(table).orElseThrow().label()).isEqualTo("firewalld:22/tcp,5000-5009/udp");
        assertThat(Firewalld.translate("")).isEmpty();
    }
}
