package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import io.osmia.client.text.Pairs;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.shell.internal.text.Wildcards;
import io.osmia.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** {@code --filter} of the list commands. */
public final class FilterOptions {

    @Option(names = {"-f",
        "--filter"}, paramLabel = "KEY=TEXT", description = "Filter the output, such as name=web*. Filters with the same key are ORed, others are ANDed. Repeatable.")
    private List<String> given = new ArrayList<>();

    /** The objects that match the filters, in their given order. */
    <T extends Message> List<T> of(List<T> objects, NodeConnection session) {
        if (given.isEmpty()) {
            return objects;
        }
        Map<String, List<Pattern>> wanted = wanted();
        FilterValues values = new FilterValues(session);
        List<T> matching = new ArrayList<>();
        for (T object : objects) {
            if (matches(values.of(object), wanted)) {
                matching.add(object);
            }
        }
        return matching;
    }

    private Map<String, List<Pattern>> wanted() {
        Map<String, List<Pattern>> wanted = new TreeMap<>();
        for (String word : given) {
            Pair pair = Failure.parsing(() -> Pairs.parse(word, "filter", "name=web"));
            wanted.computeIfAbsent(pair.key().toLowerCase(Locale.ROOT), key -> new ArrayList<>())
                    .add(Wildcards.pattern(pair.value()));
        }
        return wanted;
    }

    private static boolean matches(Map<String, List<String>> values, Map<String, List<Pattern>> wanted) {
        for (String key : wanted.keySet()) {
            if (!values.containsKey(key)) {
                throw Failure.usage("there is no filter " + key + Nearest.question(key, values.keySet())
                        + " (valid filters: " + String.join(", ", values.keySet()) + ")");
            }
        }
        return wanted.entrySet().stream().allMatch(entry -> values.getOrDefault(entry.getKey(), List.of()).stream()
                .anyMatch(value -> entry.getValue().stream().anyMatch(text -> text.matcher(value).matches())));
    }
}
