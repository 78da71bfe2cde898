package io.osmia.docker.api.containers;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.docker.api.json.Json;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.GoJson;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules of placement that classic Swarm reads from the environment and the labels of a new container.
 *
 * @param constraints as in a service, such as {@code constraint:storage==ssd}
 * @param images the affinities to images, which need the images of each node
 */
record ClassicRules(List<String> constraints, List<ImageRule> images, boolean reschedule) {

    /** @param text the rule as the user has written it */
    record ImageRule(String text, boolean present, boolean soft, String pattern) {}

    private static final String CONSTRAINT = "constraint:";
    private static final String AFFINITY = "affinity:";
    private static final String RESCHEDULE = "reschedule:";
    private static final String ON_NODE_FAILURE = "on-node-failure";

    private static final Map<String, String> LABELS = Map.of(
            CONSTRAINT, "com.docker.swarm.constraints",
            AFFINITY, "com.docker.swarm.affinities",
            RESCHEDULE, "com.docker.swarm.reschedule-policies");

    private static final Pattern RULE = Pattern.compile("\\s*([^=!\\s]+)\\s*(==|!=)(~?)\\s*(.+)");

    /** Moves the rules from the body's environment to its labels, where inspection shows them. */
    static ClassicRules take(JsonObject body, JsonObject labels) throws HttpException {
        List<String> constraints = new ArrayList<>();
        List<ImageRule> images = new ArrayList<>();
        for (String text : take(body, labels, CONSTRAINT)) {
            Matcher rule = parse(CONSTRAINT, text);
            // The key node stands for a name or an id.
            boolean id = rule.group(1).equals("node") && rule.group(4).matches("[0-9a-z]{25}");
            constraints.add(CONSTRAINT + (id ? "node.id" : rule.group(1)) + comparison(rule));
        }
        for (String text : take(body, labels, AFFINITY)) {
            Matcher rule = parse(AFFINITY, text);
            switch (rule.group(1)) {
                case "image" -> images.add(new ImageRule(
                        AFFINITY + text, rule.group(2).equals("=="), !rule.group(3).isEmpty(), rule.group(4)));
                case "container", "service" -> constraints.add(AFFINITY + rule.group(1) + comparison(rule));
                default -> constraints.add(AFFINITY + "label." + rule.group(1) + comparison(rule));
            }
        }
        List<String> policies = take(body, labels, RESCHEDULE);
        if (policies.size() > 1 || !Set.of("off", ON_NODE_FAILURE).containsAll(policies)) {
            throw new HttpException(400,
                    "invalid reschedule policy " + policies + "; use either " + ON_NODE_FAILURE + " or off");
        }
        return new ClassicRules(constraints, images, policies.contains(ON_NODE_FAILURE));
    }

    private static String comparison(Matcher rule) {
        return rule.group(2) + rule.group(3) + rule.group(4);
    }

    private static Matcher parse(String prefix, String text) throws HttpException {
        Matcher rule = RULE.matcher(text);
        if (!rule.matches()) {
            throw new HttpException(400, "invalid rule '" + prefix + text + "'; write it like " + prefix
                    + "KEY==VALUE, KEY!=VALUE, or KEY==~VALUE for a preference");
        }
        return rule;
    }

    private static List<String> take(JsonObject body, JsonObject labels, String prefix) throws HttpException {
        String label = Objects.requireNonNull(LABELS.get(prefix));
        Set<String> rules = new LinkedHashSet<>(labelled(labels, label));
        List<String> variables = GoJson.texts(body, "Env").stream().filter(text -> text.startsWith(prefix)).toList();
        if (!variables.isEmpty()) {
            variables.forEach(text -> rules.add(text.substring(prefix.length())));
            GoJson.list(body, "Env").removeIf(text -> text.isJsonPrimitive() && variables.contains(text.getAsString()));
            JsonArray all = new JsonArray();
            rules.forEach(all::add);
            labels.addProperty(label, all.toString());
        }
        return List.copyOf(rules);
    }

    private static List<String> labelled(JsonObject labels, String label) throws HttpException {
        String text = GoJson.text(labels, label);
        try {
            return text.isBlank() ? List.of()
                    : Json.parse("{\"\":" + text + "}").getAsJsonArray("").asList().stream()
                            .map(JsonElement::getAsString).toList();
        } catch (RuntimeException e) { // Gson has several exceptions for a value of another type
            throw new HttpException(400, "the label " + label + " must be a JSON array of strings, such as [\"a==b\"]");
        }
    }
}
