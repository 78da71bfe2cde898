package io.osmia.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads a file with one variable a line, as Docker does: quotes and trailing text belong to the value; blank lines and lines that
 * begin with {@code #} are skipped.
 */
public final class EnvFile {

    private static final Pattern QUOTED = Pattern.compile("[^=]*=([\"']).*\\1\\s*");

    private EnvFile() {}

    /**
     * The variables as {@code KEY=VALUE}.
     *
     * @param own the user's environment; a variable without a value is taken from it, or left out
     * @param warnings receives likely mistakes; they never contain values
     * @throws IllegalArgumentException with file and line, for a malformed name
     */
    public static List<String> variables(String file, List<TextFile.Line> lines, Map<String, String> own,
            Consumer<String> warnings) {
        List<String> variables = new ArrayList<>();
        for (TextFile.Line line : lines) {
            String where = file + ", line " + line.number() + ": ";
            String variable = line.text().stripLeading();
            if (variable.isEmpty() || variable.startsWith("#")) {
                continue;
            }
            int equals = variable.indexOf('=');
            String key = equals < 0 ? variable : variable.substring(0, equals);
            String objection = objection(key);
            if (!objection.isEmpty()) {
                throw new IllegalArgumentException(where + objection);
            }
            if (QUOTED.matcher(variable).matches()) {
                warnings.accept(
                        where + "the quotes are part of the value of " + key
                                + "; leave them out unless that is intended");
            }
            if (equals >= 0) {
                variables.add(variable);
            } else if (own.containsKey(key)) {
                variables.add(key + "=" + own.get(key));
            }
        }
        return variables;
    }

    private static String objection(String key) {
        if (key.isEmpty()) {
            return "there is no name before '='; write KEY=VALUE";
        }
        return key.chars().anyMatch(Character::isWhitespace)
                ? "the name has a blank in it; write KEY=VALUE without 'export' and without blanks around '='"
                : "";
    }
}
