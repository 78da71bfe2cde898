package io.osmia.network.diagnosis;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The output of {@code nft -j list ruleset}. Rules that iptables has written lack their details there. */
final class NftRuleset {

    /** @param table family and name */
    record Chain(String table, String name) {

        /** As commands of nft take it. */
        @Override
        public String toString() {
            return table + " " + name;
        }
    }

    private final List<JsonObject> objects;

    NftRuleset(String json) {
        objects = JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("nftables").asList().stream()
                .map(JsonElement::getAsJsonObject).toList();
    }

    /** The member at the end of a path; an empty object if there is none. */
    private static JsonElement at(JsonElement start, String... path) {
        JsonElement found = start;
        for (String name : path) {
            found = found instanceof JsonObject object && object.has(name) ? object.get(name) : new JsonObject();
        }
        return found;
    }

    private static String text(JsonElement start, String... path) {
        JsonElement found = at(start, path);
        return found.isJsonPrimitive() ? found.getAsString() : "";
    }

    private static List<JsonElement> list(JsonElement start, String... path) {
        return at(start, path) instanceof JsonArray array ? array.asList() : List.of();
    }

    private static String table(JsonElement object) {
        return text(object, "family") + " " + text(object, "table");
    }

    private Stream<JsonElement> all(String kind, String table) {
        return objects.stream().map(object -> at(object, kind)).filter(object -> table(object).equals(table));
    }

    /**
     * The base chains of this hook that refuse all packets that no rule accepts.
     *
     * @param family {@code ip} or {@code ip6}
     */
    List<Chain> refusing(String family, String hook) {
        List<Chain> chains = new ArrayList<>();
        for (JsonObject object : objects) {
            JsonElement found = at(object, "chain");
            Chain chain = new Chain(table(found), text(found, "name"));
            if (text(found, "hook").equals(hook) && Set.of(family, "inet").contains(text(found, "family"))
                    && (text(found, "policy").equals("drop") || hasFinalRefusal(chain))) {
                chains.add(chain);
            }
        }
        return chains;
    }

    private boolean hasFinalRefusal(Chain chain) {
        return all("rule", chain.table()).filter(rule -> text(rule, "chain").equals(chain.name())).anyMatch(rule -> {
            Set<String> kinds = new HashSet<>();
            list(rule, "expr").forEach(statement -> kinds.addAll(statement.getAsJsonObject().keySet()));
            kinds.removeAll(Set.of("counter", "log"));
            return kinds.equals(Set.of("drop")) || kinds.equals(Set.of("reject"));
        });
    }

    boolean namesInterface(String table, String name) {
        return all("rule", table).anyMatch(rule -> rule.toString().contains('"' + name + '"'));
    }

    /** Whether a rule of the table accepts the port, or everything from some addresses of the family. */
    boolean opens(String table, String family, String protocol, int port) {
        return all("rule", table).anyMatch(rule -> accepts(rule) && matches(rule, family, protocol, port));
    }

    /** firewalld sends the sources of its zone {@code trusted} to a chain that accepts all. */
    private static boolean accepts(JsonElement rule) {
        return list(rule, "expr").stream().anyMatch(statement -> at(statement, "accept").isJsonNull()
                || (text(statement, "goto", "target") + text(statement, "jump", "target")).equals("filter_IN_trusted"));
    }

    private boolean matches(JsonElement rule, String family, String protocol, int port) {
        boolean bySource = false;
        for (JsonElement statement : list(rule, "expr")) {
            String field = text(statement, "match", "left", "payload", "field");
            String header = text(statement, "match", "left", "payload", "protocol");
            JsonElement value = at(statement, "match", "right");
            if (field.equals("dport")) {
                return Set.of(protocol, "th").contains(header) && includes(table(rule), value, port);
            }
            bySource |= field.equals("saddr") && header.equals(family) && !value.toString().contains("\"127.");
        }
        return bySource && !rule.toString().contains("icmp");
    }

    /** @param ports a number, a range, a set of these, or the name of a set */
    private boolean includes(String table, JsonElement ports, int port) {
        List<JsonElement> range = list(ports, "range");
        if (!range.isEmpty()) {
            return range.getFirst().getAsInt() <= port && port <= range.getLast().getAsInt();
        }
        Stream<JsonElement> named = all("set", table).filter(set -> text(ports).equals("@" + text(set, "name")))
                .flatMap(set -> list(set, "elem").stream());
        return text(ports).equals(Integer.toString(port))
                || Stream.concat(list(ports, "set").stream(), named).anyMatch(member -> includes(table, member, port));
    }
}
