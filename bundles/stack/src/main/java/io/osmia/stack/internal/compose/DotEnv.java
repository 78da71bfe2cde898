package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.Value.Style;
import io.osmia.stack.model.StackException;
import io.osmia.text.TextFile;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code .env}, with the syntax of Docker Compose: {@code export}, comments, quotes that may span lines, and variables in
 * values that are not in single quotes.
 */
public final class DotEnv {

    private static final Pattern START =
            Pattern.compile("\\s*+(?:export\\s+)?([\\w.\\[\\]-]++)\\s*+(?:[=:]\\s*+(.*))?", Pattern.DOTALL);
    private static final Pattern LINE = Pattern.compile("line \\d+");
    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private DotEnv() {}

    /**
     * Reads a text whose parts must not appear in messages, as those of a password with a dollar sign would.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Map<String, String> readSecret(String text, Consumer<String> warnings) {
        List<TextFile.Line> lines = new ArrayList<>();
        text.lines().forEach(line -> lines.add(new TextFile.Line(lines.size() + 1, line)));
        Findings findings = new Findings(warning -> warnings.accept(lineOf(warning)
                + ": a '$' names a variable that is not set and counts as empty; single quotes keep a value as it is"));
        try {
            Map<String, String> read = read("secret", lines, Map.of(),
                    new Variables(Map.of(), findings, new StackBudget(_ -> {}), true), true);
            findings.summarize();
            return read;
        } catch (StackException e) {
            throw new IllegalArgumentException(
                    lineOf(e.problems().getFirst()) + ": write it as NAME=VALUE or NAME='VALUE'");
        }
    }

    private static String lineOf(String message) {
        return LINE.matcher(message).results().map(MatchResult::group).findFirst().orElse("a line");
    }

    /**
     * Returns the variables of the file, and defines them for later lines.
     *
     * @param environment its variables are not redefined
     * @param all whether the result has the file's values for those too
     */
    static Map<String, String> read(String file, List<TextFile.Line> content, Map<String, String> environment,
            Variables variables, boolean all) {
        Map<String, String> read = new LinkedHashMap<>();
        for (Iterator<TextFile.Line> lines = content.iterator(); lines.hasNext();) {
            TextFile.Line line = lines.next();
            if (line.text().isBlank() || line.text().stripLeading().startsWith("#")) {
                continue;
            }
            Value at = new Value(file, line.number(), "", null, Style.OTHER);
            Matcher start = START.matcher(line.text());
            if (!start.matches()) {
                throw at.problem("write this line as NAME=VALUE");
            }
            String rest = start.group(2);
            if (rest == null) {
                read.compute(start.group(1), environment::getOrDefault);
                continue;
            }
            String text = rest.startsWith("\"") || rest.startsWith("'")
                    ? quoted(rest, lines, at)
                    : variables.isCompose() ? rest.split(" #", 2)[0].strip()
                            : COMMENT.split(line.text().substring(start.end(1)).stripLeading().substring(1), 2)[0]
                                    .strip();
            if (all || !environment.containsKey(start.group(1))) {
                Value value = rest.startsWith("'") ? at.with(text) : variables.expandSecret(at.with(text));
                read.put(start.group(1), value.text());
                variables.define(start.group(1), value.with(environment.getOrDefault(start.group(1), value.text())));
            }
        }
        return read;
    }

    private static String quoted(String first, Iterator<TextFile.Line> lines, Value at) {
        char quote = first.charAt(0);
        StringBuilder text = new StringBuilder();
        for (String line = first.substring(1);; line = lines.next().text()) {
            for (int i = 0; i < line.length(); i++) {
                char c = line.charAt(i);
                if (c == quote) {
                    if (!line.substring(i + 1).matches("(?s)\\s*(#.*)?")) {
                        throw at.problem("there is more text after the closing quote");
                    }
                    return text.toString();
                }
                text.append(c == '\\' && i + 1 < line.length() ? escaped(line.charAt(++i), quote) : c);
            }
            if (!lines.hasNext()) {
                throw at.problem("the quote " + quote + " is not closed");
            }
            text.append('\n');
        }
    }

    private static String escaped(char c, char quote) {
        if (c == quote || quote == '\'') {
            return c == quote ? String.valueOf(c) : "\\" + c;
        }
        return switch (c) {
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case '\\' -> "\\";
            case '$' -> "$$";
            default -> "\\" + c;
        };
    }
}
