package io.osmia.docker.api.routing;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.EnumDescriptor;
import io.osmia.docker.api.json.EnumWords;
import io.osmia.docker.api.json.Json;
import io.osmia.http.HttpException;
import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The parameter {@code filters}. All keys must hold; the values of a key are alternatives, except for labels. */
public record Filters(Map<String, List<String>> values) {

    /** Go's clients send {@code {"name":{"a":true}}}, Python's {@code {"name":["a"]}}. */
    public static Filters parse(String json, Set<String> known) throws HttpException {
        Map<String, List<String>> values = new HashMap<>();
        for (Map.Entry<String, JsonElement> filter : Json.parse(json.isBlank() ? "{}" : json).entrySet()) {
            if (!known.contains(filter.getKey())) {
                throw new HttpException(400, "invalid filter '" + filter.getKey() + "'; use "
                        + String.join(", ", new TreeSet<>(known)));
            }
            values.put(filter.getKey(), switch (filter.getValue()) {
                case JsonObject set -> List.copyOf(set.keySet());
                case JsonArray list when list.asList().stream().allMatch(JsonElement::isJsonPrimitive) ->
                    list.asList().stream().map(JsonElement::getAsString).toList();
                case JsonNull _ -> List.of();
                default -> throw new HttpException(400,
                        "invalid filter '" + filter.getKey() + "': its value must be an array of strings");
            });
        }
        return new Filters(values);
    }

    public List<String> get(String key) {
        return values.getOrDefault(key, List.of());
    }

    /** The numbers of the enum values that the words of this key stand for. */
    public List<Integer> numbers(String key, EnumDescriptor type) {
        return get(key).stream().map(word -> EnumWords.value(type, key + " filter", word).getNumber()).toList();
    }

    /** In the form of the gRPC API, where an empty value only asks for the label's presence. */
    public Map<String, String> labels(String key) {
        Map<String, String> labels = new HashMap<>();
        for (String label : get(key)) {
            String[] pair = label.split("=", 2);
            labels.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
        return labels;
    }

    /** Whether the key is not given, or one of its values passes the test. */
    public boolean matches(String key, Predicate<String> test) {
        return get(key).isEmpty() || get(key).stream().anyMatch(test);
    }

    public boolean matchesLabels(String key, Map<String, String> labels) {
        return get(key).stream().map(label -> label.split("=", 2)).allMatch(
                pair -> pair.length == 2 ? pair[1].equals(labels.get(pair[0])) : labels.containsKey(pair[0]));
    }

    /** The test of a key whose values are regular expressions. Every text passes if the key is not given. */
    public Predicate<String> pattern(String key) throws HttpException {
        try {
            return get(key).isEmpty() ? _ -> true : GoPatterns.anyOf(get(key));
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "invalid filter '" + key + "': " + e.getMessage());
        }
    }

    /** The test of a prune, by the keys {@code label}, {@code label!} and {@code until}, for labels and a time of creation. */
    public BiPredicate<Map<String, String>, Instant> pruned() throws HttpException {
        Instant until = get("until").isEmpty() ? Instant.MAX : until(get("until").getFirst());
        return (labels, created) -> !created.isAfter(until) && matchesLabels("label", labels)
                && (get("label!").isEmpty() || !matchesLabels("label!", labels));
    }

    /** Unlike the parameters of other routes, this filter may be a duration before now. */
    private static Instant until(String text) throws HttpException {
        try {
            return Instant.now().minus(Times.of(GoDuration.parse(text)));
        } catch (IllegalArgumentException notADuration) {
            return Request.parseTime("until", text);
        }
    }

    public boolean matchesFlag(String key, boolean actual) throws HttpException {
        for (String word : get(key)) {
            if (!word.matches("(?i)true|false|1|0")) {
                throw new HttpException(400, "invalid filter '" + key + "=" + word + "'; use true or false");
            }
        }
        return matches(key, word -> word.matches("(?i)true|1") == actual);
    }
}
