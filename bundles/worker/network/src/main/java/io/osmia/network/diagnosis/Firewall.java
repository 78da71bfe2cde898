package io.osmia.network.diagnosis;

import io.osmia.network.Finding;
import io.osmia.network.diagnosis.NftRuleset.Chain;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.overlay.OverlaySwitches;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the firewall of a machine for rules that block a node. It knows the usual set-ups, and does not evaluate the order of rules.
 *
 * @param iptables the output of {@code -S} for each program in use, such as {@code iptables-legacy} or {@code ip6tables}
 * @param nodes the addresses of the other nodes, as far as they are known
 */
record Firewall(NftRuleset ruleset, Map<String, String> iptables, List<String> nodes) {

    static final String SUBJECT = "firewall";

    private static final Pattern REFUSES = Pattern.compile("(?m)^(-P INPUT DROP|-A INPUT -j (DROP|REJECT).*)$");
    private static final Pattern PORTS = Pattern.compile("--dports? (\\S+)");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?::(\\d{1,5}))?");

    /** Returns a finding if the firewall keeps other nodes from reaching this port. */
    Optional<Finding> input(String protocol, int port) {
        Optional<String> remedy;
        if (port != OverlaySwitches.PORT) {
            remedy = command("ip", protocol, port, "");
        } else if (nodes.isEmpty()) { // VXLAN has no authentication, so it is opened to the nodes alone
            remedy = command("ip", protocol, port, "SUBNET_OF_THE_NODES");
        } else {
            remedy = command("ip", protocol, port, "$node")
                    .map(command -> "for node in " + String.join(" ", nodes) + "; do " + command + "; done");
        }
        return remedy.map(
                text -> new Finding(SUBJECT, "no firewall rule lets other nodes reach port " + port + "/" + protocol,
                        text,
                        true));
    }

    /** Returns a finding if the firewall keeps IPv6 clients from reaching this port. */
    Optional<Finding> ipv6Input(String protocol, int port) {
        return command("ip6", protocol, port, "")
                .map(text -> new Finding(SUBJECT,
                        "no firewall rule lets IPv6 clients reach port " + port + "/" + protocol,
                        text));
    }

    /**
     * The command that opens the port; empty if it is open.
     *
     * @param source empty for everybody
     */
    private Optional<String> command(String family, String protocol, int port, String source) {
        String program = family + "tables";
        for (String backend : List.of(program, program + "-legacy")) {
            String rules = iptables.getOrDefault(backend, "");
            if (REFUSES.matcher(rules).find() && !opens(rules, protocol, port)) {
                return Optional.of(rules.contains("-j ufw") ? ufw(protocol, port, source)
                        : backend + " -I INPUT" + (source.isEmpty() ? "" : " -s " + source) + " -p " + protocol
                                + " --dport " + port + " -j ACCEPT");
            }
        }
        boolean readByIptables = iptables.getOrDefault(program, "").contains("-P INPUT");
        for (Chain chain : ruleset.refusing(family, "input")) {
            if (!(readByIptables && chain.equals(new Chain(family + " filter", "INPUT")))
                    && !ruleset.opens(chain.table(), family, protocol, port)) {
                return Optional.of(chain.table().contains("firewalld") ? firewalld(protocol, port, source)
                        : "nft insert rule " + chain + (source.isEmpty() ? "" : " ip saddr " + source) + " " + protocol
                                + " dport " + port + " accept");
            }
        }
        return Optional.empty();
    }

    private static String ufw(String protocol, int port, String source) {
        return source.isEmpty() ? "ufw allow " + port + "/" + protocol
                : "ufw allow from " + source + " to any port " + port + " proto " + protocol;
    }

    private static String firewalld(String protocol, int port, String source) {
        String rule = source.isEmpty() ? "--add-port=" + port + "/" + protocol
                : "--add-rich-rule=\"rule family=ipv4 source address=" + source + " port port=" + port + " protocol="
                        + protocol + " accept\"";
        return "firewall-cmd --permanent " + rule + " && firewall-cmd --reload";
    }

    /** Whether a rule of iptables accepts the port, or everything from some addresses. */
    private static boolean opens(String rules, String protocol, int port) {
        return rules.lines().filter(rule -> rule.matches("(?i).*\\baccept\\b.*")).anyMatch(rule -> {
            Matcher ports = PORTS.matcher(rule);
            if (!ports.find()) {
                return rule.matches(".* -s (?!127\\.).*") && !rule.contains("icmp");
            }
            return rule.contains(protocol) && RANGE.matcher(ports.group(1)).results()
                    .anyMatch(range -> Integer.parseInt(range.group(1)) <= port
                            && port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
        });
    }

    /**
     * The chains that drop the gateway's packets.
     *
     * @param managed whether iptables can change its chain FORWARD, to which the node then adds its rules itself
     */
    List<Finding> forwarding(boolean managed) {
        String link = Gateway.MACHINE_LINK;
        return ruleset.refusing("ip", "forward").stream()
                .filter(chain -> !(managed && chain.equals(new Chain("ip filter", "FORWARD")))
                        && !ruleset.namesInterface(chain.table(), link))
                .map(chain -> new Finding(SUBJECT,
                        "chain " + chain + " drops the packets of published ports and of tasks",
                        chain.table().contains("firewalld")
                                ? "firewall-cmd --permanent --zone=trusted --add-interface=" + link
                                        + " && firewall-cmd --reload"
                                : String.join(" && ", Stream.of("iifname", "oifname")
                                        .map(side -> "nft insert rule " + chain + " " + side + " " + link + " accept")
                                        .toList())))
                .toList();
    }
}
