package io.osmia.network.internal.diagnosis;

import io.osmia.network.Finding;
import io.osmia.network.internal.overlay.Gateway;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the firewall of a machine for rules that block a node. It knows the usual set-ups, and does not evaluate the order of rules.
 *
 * @param ruleset the output of {@code nft list ruleset}
 * @param legacy the output of {@code iptables-legacy -S}
 */
record Firewall(String ruleset, String legacy) {

    private static final String SUBJECT = "firewall";
    private static final Pattern TABLE = Pattern.compile("(?ms)^table (ip|inet) (\\S+) \\{$(.*?)^\\}");
    private static final Pattern CHAIN = Pattern.compile("(?ms)^\\tchain (\\S+) \\{$(.*?)^\\t\\}");
    private static final Pattern REFUSES_REST =
            Pattern.compile("(?m)policy drop;|^\\s*(counter packets \\d+ bytes \\d+ )?(drop|reject( with .*)?)$");
    private static final Pattern LEGACY_REFUSES = Pattern.compile("(?m)^(-P INPUT DROP|-A INPUT -j (DROP|REJECT).*)$");
    private static final Pattern PORTS = Pattern.compile("dports? (\\{[^}]*\\}|\\S+)");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:[-:](\\d{1,5}))?");

    /** @param name family, table and chain, as commands of nft take them */
    private record Chain(String name, String rules) {}

    /** The base chains of this hook that refuse all packets that no rule accepts. */
    private List<Chain> refusing(String hook) {
        List<Chain> chains = new ArrayList<>();
        for (Matcher table = TABLE.matcher(ruleset); table.find();) {
            for (Matcher chain = CHAIN.matcher(table.group(3)); chain.find();) {
                if (chain.group(2).contains("hook " + hook + " ") && REFUSES_REST.matcher(chain.group(2)).find()) {
                    chains.add(new Chain(table.group(1) + " " + table.group(2) + " " + chain.group(1), table.group(3)));
                }
            }
        }
        return chains;
    }

    /** Returns a finding if the firewall keeps other nodes from reaching this port. */
    Optional<Finding> input(String protocol, int port) {
        Optional<Chain> chain =
                refusing("input").stream().filter(one -> !opens(one.rules(), protocol, port)).findFirst();
        boolean byLegacy = LEGACY_REFUSES.matcher(legacy).find() && !opens(legacy, protocol, port);
        if (chain.isEmpty() && !byLegacy) {
            return Optional.empty();
        }
        String rules = chain.map(Chain::rules).orElse(legacy);
        String name = chain.map(Chain::name).orElse("");
        String remedy;
        if (rules.contains("ufw-")) {
            remedy = "ufw allow " + port + "/" + protocol;
        } else if (name.contains("firewalld")) {
            remedy = "firewall-cmd --permanent --add-port=" + port + "/" + protocol + " && firewall-cmd --reload";
        } else if (name.isEmpty() || name.equals("ip filter INPUT")) {
            remedy = (name.isEmpty() ? "iptables-legacy" : "iptables") + " -I INPUT -p " + protocol + " --dport " + port
                    + " -j ACCEPT";
        } else {
            remedy = "nft insert rule " + name + " " + protocol + " dport " + port + " accept";
        }
        return Optional
                .of(new Finding(SUBJECT, "no rule lets other nodes reach port " + port + "/" + protocol, remedy));
    }

    /** Whether a rule accepts the port, or everything from some addresses. */
    private static boolean opens(String rules, String protocol, int port) {
        return rules.lines().filter(rule -> rule.matches("(?i).*\\baccept\\b.*")).anyMatch(rule -> {
            Matcher ports = PORTS.matcher(rule);
            if (!ports.find()) {
                return rule.matches(".*(ip saddr| -s) (?!127\\.).*") && !rule.contains("icmp");
            }
            return rule.contains(protocol) && RANGE.matcher(ports.group(1)).results()
                    .anyMatch(range -> Integer.parseInt(range.group(1)) <= port
                            && port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
        });
    }

    /**
     * The chains that drop the gateway's packets.
     *
     * @param iptables whether iptables can change its chain FORWARD, to which the node then adds its rules itself
     */
    List<Finding> forwarding(boolean iptables) {
        String link = Gateway.MACHINE_LINK;
        return refusing("forward").stream()
                .filter(chain -> !(iptables && chain.name().equals("ip filter FORWARD"))
                        && !chain.rules().contains(link))
                .map(chain -> new Finding(SUBJECT,
                        "chain " + chain.name() + " drops the packets of published ports and of tasks",
                        chain.name().contains("firewalld")
                                ? "firewall-cmd --permanent --zone=trusted --add-interface=" + link
                                        + " && firewall-cmd --reload"
                                : String.join(" && ", Stream.of("iifname", "oifname")
                                        .map(side -> "nft insert rule " + chain.name() + " " + side + " " + link
                                                + " accept")
                                        .toList())))
                .toList();
    }
}
