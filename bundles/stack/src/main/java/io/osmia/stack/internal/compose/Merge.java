package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.Value.Style;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lays a file in long form over another one, by the rules of {@code docker stack deploy}. */
final class Merge {

    private static final Set<String> REPLACED_LISTS = Set.of("command", "entrypoint", "test", "aliases");

    private Merge() {}

    /** Services are merged; a network, volume, secret or config replaces the earlier one of its name. */
    static Value documents(Value base, Value over) {
        return entries(base, over, (section, other) -> entries(section, other,
                section.key().equals("services") ? Merge::services : (_, later) -> later));
    }

    static Value services(Value base, Value over) {
        return entries(base, over, (earlier, later) -> switch (earlier.key()) {
            case "ports", "volumes", "secrets", "configs" -> later.with(concat(earlier, later));
            case "ulimits" -> entries(earlier, later, (_, limit) -> limit);
            case "logging" -> hasOtherDriver(earlier, later) ? later : values(earlier, later);
            default -> values(earlier, later);
        })
                .change("ports", ports -> lastOfEach(ports, Merge::portKey))
                .change("volumes", mounts -> lastOfEach(mounts, mount -> mount.get("target").text()))
                .change("secrets", secrets -> lastOfEach(secrets, secret -> secret.get("source").text()))
                .change("configs", configs -> lastOfEach(configs, config -> config.get("source").text()));
    }

    private static Value values(Value base, Value over) {
        if (base.isMap() && over.isMap()) {
            return entries(base, over, Merge::values);
        }
        return base.isList() && over.isList() && !REPLACED_LISTS.contains(base.key()) ? over.with(concat(base, over))
                : over;
    }

    private static Value entries(Value base, Value over, BiFunction<Value, Value, Value> both) {
        Map<String, Value> entries = new LinkedHashMap<>(base.map());
        over.map().forEach((key, later) -> {
            Value earlier = base.get(key);
            if (later.style() == Style.REPLACING && !later.isSet()) {
                entries.remove(key);
            } else if (later.style() == Style.REPLACING || !earlier.isSet()) {
                entries.put(key, later);
            } else if (later.isSet()) {
                entries.put(key, both.apply(earlier, later));
            }
        });
        return base.with(entries);
    }

    private static List<Value> concat(Value base, Value over) {
        return Stream.concat(base.list().stream(), over.list().stream()).toList();
    }

    /** Sorted by key, as Docker has it: another order of mounts would be another spec. */
    private static Value lastOfEach(Value list, Function<Value, String> key) {
        Map<String, Value> items = new TreeMap<>();
        list.list().forEach(item -> items.put(key.apply(item), item));
        return list.with(List.copyOf(items.values()));
    }

    private static String portKey(Value port) {
        String published = port.get("published").text("0");
        return published + "/" + port.get("protocol").text("tcp")
                + (published.equals("0") ? port.get("target").text() : "");
    }

    private static boolean hasOtherDriver(Value base, Value over) {
        return base.has("driver") && over.has("driver") && !base.get("driver").text().equals(over.get("driver").text());
    }
}
