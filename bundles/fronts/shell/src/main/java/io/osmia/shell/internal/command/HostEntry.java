package io.osmia.shell.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Docker's {@code --host NAME:ADDRESS}, an entry of {@code /etc/hosts}. Here {@code --host HOST:PORT} names a manager; an
 * address is never a port, so the value tells which one is meant.
 */
public final class HostEntry implements IParameterPreprocessor {

    /** The flag that always means an entry of {@code /etc/hosts}. */
    public static final String FLAG = "--add-host";

    private static final Pattern FORM = Pattern.compile(
            "([\\w.-]+)[:=]\\[?(host-gateway|\\d+(?:\\.\\d+){3}|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*)]?");

    /** The entry in the form of a spec: the address, then the name. */
    public static String line(String text) {
        Matcher entry = FORM.matcher(text);
        if (!entry.matches()) {
            throw new IllegalArgumentException("malformed host '" + text + "', write it as db:10.0.0.5");
        }
        return entry.group(2) + " " + entry.group(1);
    }

    /** Removes a name from the lines; a line stays while it has another name. Returns whether any line had the name. */
    public static boolean remove(List<String> lines, String word) {
        List<String> meant = word.contains(":") || word.contains("=") ? fields(line(word)) : List.of(word);
        List<String> before = List.copyOf(lines);
        lines.clear();
        for (String line : before) {
            List<String> fields = new ArrayList<>(fields(line));
            boolean addressFits = meant.size() == 1 || meant.getFirst().equals(fields.getFirst());
            if (!addressFits || !fields.subList(1, fields.size()).remove(meant.getLast())) {
                lines.add(line);
            } else if (fields.size() > 1) {
                lines.add(String.join(" ", fields));
            }
        }
        return !lines.equals(before);
    }

    private static List<String> fields(String line) {
        return List.of(line.strip().split("\\s+", -1));
    }

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface uses Stack
    public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec flag, Map<String, Object> info) {
        if (command.findOption(FLAG) == null || words.isEmpty() || !FORM.matcher(words.peek()).matches()) {
            return false;
        }
        words.push(FLAG);
        return true;
    }
}
