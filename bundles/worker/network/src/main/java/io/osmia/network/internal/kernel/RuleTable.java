package io.osmia.network.internal.kernel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A table of nftables: a fixed frame, and parts that change independently, such as one for each service. Changes are written as
 * differences, since a network may have a thousand services, and unchanged parts keep serving packets. Immutable.
 *
 * @param name name of the table, of family {@code ip}
 * @param frame declarations of its sets, maps and base chains
 * @param parts by name
 */
public record RuleTable(String name, String frame, Map<String, Part> parts) {

    /** @param rules the chain with the name of the part; there is no such chain when this is empty */
    public record Part(List<Element> elements, List<String> rules) {

        public static Part of(List<Element> elements) {
            return new Part(elements, List.of());
        }
    }

    /** @param value empty in a set, the value in a map */
    public record Element(String set, String key, String value) {

        public Element(String set, String key) {
            this(set, key, "");
        }
    }

    public RuleTable {
        parts = new TreeMap<>(parts);
    }

    /** An expression that yields each of the addresses in turn. */
    public static String roundRobin(List<String> addresses) {
        StringBuilder map = new StringBuilder("numgen inc mod " + addresses.size() + " map { ");
        for (int i = 0; i < addresses.size(); i++) {
            map.append(i == 0 ? "" : ", ").append(i).append(" : ").append(addresses.get(i));
        }
        return map.append(" }").toString();
    }

    /**
     * Rules that translate the matching connections to each of the backends in turn.
     *
     * @param targets the target port by the address of a backend
     */
    public static List<String> roundRobin(String match, Map<String, Integer> targets) {
        Map<Integer, List<String>> byPort = new TreeMap<>();
        targets.forEach((address, port) -> byPort.computeIfAbsent(port, _ -> new ArrayList<>()).add(address));
        List<String> rules = new ArrayList<>();
        int left = targets.size();
        for (Map.Entry<Integer, List<String>> group : byPort.entrySet()) {
            int size = group.getValue().size();
            String share = size == left ? "" : " numgen inc mod " + left + " < " + size;
            rules.add(match + share + " dnat to " + roundRobin(group.getValue()) + " : " + group.getKey());
            left -= size;
        }
        return rules;
    }

    public RuleTable withoutParts() {
        return new RuleTable(name, frame, Map.of());
    }

    /** This table with the named parts as the other table has them. */
    RuleTable withPartsOf(RuleTable other, Collection<String> names) {
        Map<String, Part> mixed = new TreeMap<>(parts);
        names.forEach(part -> mixed.compute(part, (any, former) -> other.parts.get(part)));
        return new RuleTable(name, frame, mixed);
    }

    /** One transaction that replaces any table of this name. Open connections are kept. */
    public String replacement() {
        return "table ip %1$s\ndelete table ip %1$s\ntable ip %1$s {\n%2$s}\n".formatted(name, frame)
                + changeFrom(withoutParts());
    }

    /** One transaction that turns a table with the same frame into this one; empty when they are equal. */
    public String changeFrom(RuleTable former) {
        StringBuilder change = new StringBuilder();
        statements(change, "delete", former.elementsMissingIn(this));
        parts.forEach((chain, part) -> {
            if (!part.rules().isEmpty() && !part.rules().equals(former.rules(chain))) {
                String where = " ip " + name + " " + chain;
                change.append("add chain").append(where).append("\nflush chain").append(where).append('\n');
                part.rules()
                        .forEach(rule -> change.append("add rule").append(where).append(' ').append(rule).append('\n'));
            }
        });
        statements(change, "add", elementsMissingIn(former));
        former.parts.forEach((chain, part) -> {
            if (!part.rules().isEmpty() && rules(chain).isEmpty()) {
                change.append("delete chain ip ").append(name).append(' ').append(chain).append('\n');
            }
        });
        return change.toString();
    }

    private List<String> rules(String chain) {
        Part part = parts.get(chain);
        return part == null ? List.of() : part.rules();
    }

    private Set<Element> elementsMissingIn(RuleTable other) {
        Set<Element> missing = new LinkedHashSet<>();
        parts.values().forEach(part -> missing.addAll(part.elements()));
        other.parts.values().forEach(part -> part.elements().forEach(missing::remove));
        return missing;
    }

    private void statements(StringBuilder change, String verb, Set<Element> elements) {
        elements.stream()
                .collect(Collectors.groupingBy(Element::set, TreeMap::new, Collectors.mapping(
                        element -> verb.equals("add") && !element.value().isEmpty()
                                ? element.key() + " : " + element.value()
                                : element.key(),
                        Collectors.joining(", "))))
                .forEach((set, list) -> change.append("%s element ip %s %s { %s }\n".formatted(verb, name, set, list)));
    }
}
