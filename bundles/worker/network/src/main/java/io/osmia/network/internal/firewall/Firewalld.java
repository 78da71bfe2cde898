package io.osmia.network.internal.firewall;

import io.osmia.model.PortList;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies the chains with which firewalld decides about input, so that its zones, services, rich rules and sets all count. */
final class Firewalld {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^\\t(chain|set) (\\S+) \\{\\n(.*?)^\\t}\\n");
    private static final Pattern TARGET = Pattern.compile("(?:jump|goto) ([\\w.-]+)");
    private static final Pattern PORTS =
            Pattern.compile("(tcp|udp|sctp) dport (?:\\{ )?(\\d[\\d,-]*(?: \\d[\\d,-]*)*).* accept");
    /** A whole zone for some clients or interfaces, other than those of tasks. */
    private static final Pattern TRUSTED = Pattern
            .compile(
                    "\\s*+(?!iifname \"(osm0|lo)\").*(jump|goto) filter_IN_trusted|\\s*ip saddr \\S+( ct state .*)? accept");

    /** The hook, and helpers that would need objects of firewalld's table. */
    private static final Pattern LEFT_OUT = Pattern.compile("\\s*type filter hook .*|.* ct helper set .*");

    private Firewalld() {}

    /** @param table the output of {@code nft list table inet firewalld}; empty if there is none */
    static Optional<InputRules> translate(String table) {
        Map<String, String> chains = new HashMap<>();
        StringBuilder declarations = new StringBuilder();
        for (MatchResult block : BLOCK.matcher(table).results().toList()) {
            if (block.group(1).equals("set")) {
                declarations.append(block.group());
            } else {
                chains.put(block.group(2), block.group(3));
            }
        }
        if (!chains.containsKey(InputRules.START)) {
            return Optional.empty();
        }
        PortList admitted = new PortList();
        Set<String> copied = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(InputRules.START));
        while (open.poll() instanceof String name) {
            if (copied.add(name)) {
                List<String> rules = chains.getOrDefault(name, "").lines()
                        .filter(LEFT_OUT.asMatchPredicate().negate()).toList();
                declarations.append("\tchain ").append(name).append(" {\n");
                for (String rule : rules) {
                    // Older kernels cannot reject before the routing.
                    declarations.append(rule.replaceFirst("\\breject( with [\\w -]+)?$", "drop")).append('\n');
                    TARGET.matcher(rule).results().forEach(target -> open.add(target.group(1)));
                    admit(rule, admitted);
                }
                declarations.append("\t}\n");
            }
        }
        return Optional.of(new InputRules("firewalld", declarations.toString(), admitted.toString()));
    }

    private static void admit(String rule, PortList admitted) {
        Matcher ports = PORTS.matcher(rule);
        if (ports.find() && !rule.contains("ip6 ")) {
            InputRules.admit(admitted, List.of(ports.group(1)), ports.group(2).strip());
        } else if (TRUSTED.matcher(rule).matches()) {
            InputRules.admit(admitted, InputRules.PROTOCOLS, "");
        }
    }
}
