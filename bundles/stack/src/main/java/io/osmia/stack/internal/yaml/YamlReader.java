package io.osmia.stack.internal.yaml;

import io.osmia.stack.internal.yaml.Value.Style;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Builds values from the events of the parser. The library's own composer has no limit for nesting, and counts aliases instead of
 * their size.
 */
public final class YamlReader {

    private static final int DEEPEST = 40;

    /** The limit for a document with its aliases expanded. Each node counts as its text and {@link #NODE_SIZE}. */
    private static final long LARGEST = 8 << 20;
    public static final int NODE_SIZE = 32;

    private record Anchored(Value value, long size, int height) {}

    private final String file;
    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private long size;

    /** The greatest depth within the node that is being read. */
    private int deepest;

    private YamlReader(String file, String text) {
        this.file = file;
        LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        this.events = new Parse(settings).parseString(text).iterator();
    }

    /** @param file its name, for messages */
    public static Value read(String file, String text) {
        try {
            return new YamlReader(file, text).document();
        } catch (YamlEngineException | NumberFormatException e) {
            throw YamlErrors.explain(file, text, e);
        }
    }

    private Value document() {
        Value document = new Value(file, 1, "", null, Style.OTHER);
        while (events.hasNext()) {
            if (events.next() instanceof DocumentStartEvent) {
                Value next = node(events.next(), "", 0);
                if (next.isSet() && document.isSet()) {
                    throw next.problem("a second document begins here; remove the line '---', or use two files");
                }
                document = next.isSet() ? next : document;
            }
        }
        return document;
    }

    private Value node(Event event, String key, int depth) {
        Value here = new Value(file, event.getStartMark().orElseThrow().getLine() + 1, key, null, Style.OTHER);
        if (event instanceof AliasEvent alias) {
            Anchored target = anchors.get(alias.getAlias().getValue());
            if (target == null) {
                throw here.problem("this alias has no anchor before it; put a string that begins with '*' in quotes");
            }
            count(here, target.size(), depth + target.height());
            return new Value(file, target.value().line(), key, target.value().content(), target.value().style());
        }
        long sizeBefore = size;
        int deepestBefore = deepest;
        deepest = 0;
        count(here, NODE_SIZE + (event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0), depth);
        Value value = switch (event) {
            case ScalarEvent scalar -> tagged(here, scalar.getTag(), scalar.isPlain(), scalar.getValue());
            case SequenceStartEvent start -> tagged(here, start.getTag(), false, items(key, depth));
            default -> tagged(here, ((CollectionStartEvent) event).getTag(), false, entries(depth));
        };
        ((NodeEvent) event).getAnchor().ifPresent(
                anchor -> anchors.put(anchor.getValue(), new Anchored(value, size - sizeBefore, deepest - depth)));
        deepest = Math.max(deepest, deepestBefore);
        return value;
    }

    private void count(Value at, long more, int depth) {
        size += more;
        deepest = Math.max(deepest, depth);
        if (depth > DEEPEST) {
            throw at.problem("this is nested more than " + DEEPEST + " levels deep");
        }
        if (size > LARGEST) {
            throw at.problem(
                    "with its aliases expanded, the file is larger than " + (LARGEST >> 20) + " MiB; split the stack");
        }
    }

    private static Value tagged(Value here, Optional<String> tag, boolean plain, Object content) {
        Value written = here.with(content);
        if (tag.isPresent()) {
            return YamlTags.apply(tag.get(), written);
        }
        return plain ? YamlTags.plain(written) : written;
    }

    private List<Value> items(String key, int depth) {
        List<Value> items = new ArrayList<>();
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            items.add(node(event, key, depth + 1));
        }
        return items;
    }

    private Map<String, Value> entries(int depth) {
        Map<String, Value> entries = new LinkedHashMap<>();
        Map<String, Integer> lines = new HashMap<>();
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            Value key = node(event, "", depth + 1);
            if (!key.isText()) {
                throw key.problem("a key must be a string; put a value that begins with '{{' in quotes");
            }
            Value value = node(events.next(), key.text(), depth + 1);
            if (key.text().equals(YamlTags.MERGE_KEY) && key.style() == Style.PLAIN) {
                (value.isList() ? value.list() : List.of(value))
                        .forEach(base -> base.map().forEach(entries::putIfAbsent));
                continue;
            }
            Integer first = lines.put(key.text(), key.line());
            if (first != null) {
                throw key.problem("the key '" + key.text() + "' is already in line " + first + "; remove one of them");
            }
            entries.put(key.text(), new Value(file, key.line(), key.text(), value.content(), value.style()));
        }
        return entries;
    }
}
