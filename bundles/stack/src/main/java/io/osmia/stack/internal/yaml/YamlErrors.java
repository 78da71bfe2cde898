package io.osmia.stack.internal.yaml;

import io.osmia.stack.model.StackException;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/** Turns errors of the parser into messages with the line and the likely cause. */
final class YamlErrors {

    /** By a part of the parser's message. */
    private static final List<Map.Entry<String, String>> ADVICE = List.of(
            Map.entry("mapping values are not allowed",
                    "check the indentation, and put a string that contains ': ' in quotes"),
            Map.entry("scanning an alias", "put a string that begins with '*' in quotes"),
            Map.entry("unknown escape", "put a string with backslashes in single quotes"),
            Map.entry("<block", "check the indentation"));

    private YamlErrors() {}

    static StackException explain(String file, String text, RuntimeException error) {
        if (error instanceof ReaderException unreadable) {
            int at = text.indexOf(unreadable.getCodePoint());
            long line = text.chars().limit(Math.max(at, 0)).filter(c -> c == '\n').count() + 1;
            return new StackException(file + ", line " + line + ": "
                    + String.format("the control character U+%04X is not allowed; remove it",
                            unreadable.getCodePoint()));
        }
        if (!(error instanceof MarkedYamlEngineException marked) || marked.getProblemMark().isEmpty()) {
            return new StackException(file + ": this is not valid YAML: " + error.getMessage());
        }
        int line = marked.getProblemMark().orElseThrow().getLine();
        int start = marked.getContextMark().map(Mark::getLine).orElse(line);
        return new StackException(file + ", line " + (line + 1) + ": "
                + cause(text.lines().skip(line).findFirst().orElse(""), marked)
                + (start == line ? "" : " (" + marked.getContext() + " that begins in line " + (start + 1) + ")"));
    }

    private static String cause(String line, MarkedYamlEngineException error) {
        if (line.matches("(?s) *	.*")) {
            return "this line is indented with a tab; YAML needs spaces";
        }
        String words = error.getContext() + " " + error.getProblem();
        return "this is not valid YAML: " + error.getProblem()
                + ADVICE.stream().filter(advice -> words.contains(advice.getKey()))
                        .map(advice -> "; " + advice.getValue()).findFirst().orElse("");
    }
}
