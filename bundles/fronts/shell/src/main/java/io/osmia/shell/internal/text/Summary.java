package io.osmia.shell.internal.text;

import io.osmia.text.VisibleText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lines of name and value, indented by section, with the values aligned in one column. */
public final class Summary {

    private record Line(int depth, String name, String value) {
        int width() {
            return depth * INDENT + name.length();
        }
    }

    private static final int INDENT = 2;

    private final List<Line> lines = new ArrayList<>();
    private int depth;

    public Summary line(String name, String value) {
        lines.add(new Line(depth, VisibleText.line(name), VisibleText.line(value)));
        return this;
    }

    /** Adds the line unless the value is empty. */
    public Summary optional(String name, String value) {
        return value.isEmpty() ? this : line(name, value);
    }

    /** Adds a heading with the lines that {@code content} adds; nothing if it adds none. */
    public Summary section(String name, Runnable content) {
        int at = lines.size();
        line(name, "");
        depth++;
        content.run();
        depth--;
        if (lines.size() == at + 1) {
            lines.remove(at);
        }
        return this;
    }

    /** Adds a section with the pairs, sorted by key. */
    public Summary pairs(String name, Map<String, String> pairs) {
        return section(name, () -> new TreeMap<>(pairs).forEach(this::line));
    }

    public void print(PrintStream out) {
        int width = lines.stream().mapToInt(Line::width).max().orElse(0);
        for (Line line : lines) {
            String start = " ".repeat(line.depth() * INDENT) + line.name();
            Words.print(out, start + " ".repeat(width - start.length()) + " : ", line.value());
        }
    }
}
