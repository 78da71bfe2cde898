package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Expands {@code $NAME}, {@code ${NAME}} and the forms with {@code -}, {@code +} and {@code ?} in the values of a file. */
public final class Variables {

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern BRACED = Pattern.compile("(" + NAME + ")(?:(:?)([-+?])(.*))?", Pattern.DOTALL);
    private static final Pattern PASSWORD = Pattern.compile("(?i)PASS|SECRET|TOKEN|(^|_)(PW|KEY)$");
    private static final int DEEPEST = 20;

    /** The size of the largest file. No spec holds such a value, and its words take a multiple of that memory. */
    private static final int LONGEST_VALUE = 2 << 20;

    /** The position of a text, and whether its names may be part of a password: those in env files, and those without braces. */
    private record Place(Value at, boolean secret) {}

    private final Map<String, String> values;
    /** For a variable of an env file, the unset one that its value uses. */
    private final Map<String, Value.Unset> incomplete = new HashMap<>();
    private final Findings findings;
    private final boolean compose;
    private final StackBudget budget;

    /** See {@link Value#unset}; of the text that is being expanded. */
    private Value.@Nullable Unset unset;

    Variables(Map<String, String> environment, Findings findings, StackBudget budget, boolean compose) {
        this.budget = budget;
        this.compose = compose;
        this.values = new HashMap<>(environment);
        this.findings = findings;
    }

    public Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }

    boolean isCompose() {
        return compose;
    }

    void define(String name, String value) {
        budget.countEntries(1);
        values.put(name, value);
    }

    /** Defines a variable of an env file. */
    void define(String name, Value value) {
        define(name, value.text());
        incomplete.compute(name, (_, _) -> value.unset());
    }

    /** See {@link Value#unset}. */
    Value.@Nullable Unset unsetIn(String name) {
        return incomplete.get(name);
    }

    /** The tree with all its texts expanded. Keys stay as they are. */
    Value expand(Value value) {
        if (!value.isText()) {
            return value.changeEach(this::expand);
        }
        return value.text().contains("$") ? expand(new Place(value, false)) : value;
    }

    /** Expands a value of an env file. It may be a password with a dollar sign, so messages quote no part of it. */
    Value expandSecret(Value value) {
        return expand(new Place(value, true));
    }

    private Value expand(Place place) {
        unset = null;
        String text = expand(place.at().text(), place, 0, false);
        return place.at().with(text).withUnset(unset);
    }

    /** @param keepsUnset whether {@code $NAME} stays as it is written if there is no such variable */
    private String expand(String text, Place place, int depth, boolean keepsUnset) {
        Value at = place.at();
        StringBuilder result = new StringBuilder();
        Matcher name = NAME.matcher(text);
        int next = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', next)) {
            result.append(text, next, dollar);
            if (text.startsWith("${", dollar)) {
                next = endOfBraces(text, dollar, at);
                result.append(braced(text.substring(dollar + 2, next - 1), place, depth));
            } else if (name.region(dollar + 1, text.length()).lookingAt()) {
                next = name.end();
                result.append(keepsUnset && !values.containsKey(name.group()) ? kept(name.group(), at)
                        : value(name.group(), new Place(at, true)));
            } else {
                next = dollar + (text.startsWith("$$", dollar) ? 2 : 1);
                result.append('$');
            }
        }
        if (result.length() > LONGEST_VALUE) {
            throw at.problem("this value expands to more than " + (LONGEST_VALUE >> 20) + " MiB");
        }
        return result.append(text, next, text.length()).toString();
    }

    /** Counts all braces, because a default may be a template: {@code ${HOST:-{{.Node.Hostname}}}}. */
    private static int endOfBraces(String text, int dollar, Value at) {
        int open = 0;
        for (int i = dollar + 1; i < text.length(); i++) {
            open += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (open == 0) {
                return i + 1;
            }
        }
        throw at.problem("'${' is not closed; write $$ for a dollar sign");
    }

    private String braced(String inside, Place place, int depth) {
        Value at = place.at();
        Matcher form = BRACED.matcher(inside);
        if (!form.matches()) {
            throw at.problem("'${' does not begin ${NAME} or ${NAME:-default}; write $$ for a dollar sign");
        }
        if (depth == DEEPEST) {
            throw at.problem("variables are nested more than " + DEEPEST + " levels deep");
        }
        String name = form.group(1);
        if (form.group(3) == null) {
            return value(name, place);
        }
        boolean set = values.containsKey(name) && (form.group(2).isEmpty() || !values.get(name).isEmpty());
        if (form.group(3).equals("+")) {
            return set ? expand(form.group(4), place, depth + 1, false) : "";
        }
        // Docker expands nothing in a default, so its files have password hashes there. Compose's files have variables.
        String result =
                set ? value(name, place)
                        : expand(form.group(4), place, depth + 1, !compose && !form.group(4).matches("\\$" + NAME));
        if (!set && form.group(3).equals("?")) {
            throw at.problem(place.secret() ? "a variable with '?' needs a value"
                    : "the variable " + name + " needs a value" + (result.isEmpty() ? "" : ": " + result));
        }
        return result;
    }

    /** The warning leaves the name out, since it may be part of a password. */
    private String kept(String name, Value at) {
        findings.warn(at, "a '$' in a default value is kept as text, because no variable of that name is set; write"
                + " ${NAME} for a variable");
        return "$" + name;
    }

    private String value(String name, Place place) {
        String value = values.get(name);
        if (value != null) {
            budget.countInserted(place.at(), value);
            findings.inserted(value);
            if (incomplete.get(name) instanceof Value.Unset part) {
                noteUnset(part.name(), part.isPassword() || PASSWORD.matcher(name).find());
            }
            return value;
        }
        noteUnset(place.secret() ? "" : name, PASSWORD.matcher(name).find());
        if (place.secret()) {
            findings.unsetVariable(place.at());
        } else {
            findings.unsetVariable(place.at(), name);
        }
        return "";
    }

    private void noteUnset(String name, boolean isPassword) {
        if (unset == null || (isPassword && !unset.isPassword())) {
            unset = new Value.Unset(name, isPassword);
        }
    }
}
