package io.osmia.addon.git;

import io.osmia.client.plugin.ControllerContext;
import io.osmia.wire.swarmkit.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The secret of {@code --variables}. Release 1.1.0 took each line literally, and releases up to 1.2.0 read a Latin-1 letter as U+FFFD.
 * Their stacks keep that reading until a person switches: a database may have been created with such a password.
 */
record SecretVariables(ControllerContext context, Source source) {

    private static final Pattern LITERAL = Pattern.compile("(?:export )?(\\w+)=(['\"]?)(.*)\\2");

    /** A byte order mark, UTF-16 or UTF-32, read as UTF-8. Older releases have refused these, so there are no values to keep. */
    private static final Pattern REFUSED_START = Pattern.compile("(?s)\\uFEFF|.{0,3}\\x00");
    private static final String REPLACEMENT = "\ufffd";

    Map<String, String> read(Consumer<String> warnings) {
        return parse(source.anyEncoding() ? text(warnings) : formerText(warnings), warnings);
    }

    /** The variables that a new stack would get with other values than this one. */
    Set<String> differing() {
        Set<String> names = new TreeSet<>();
        if (!source.dotEnv()) {
            names.addAll(ambiguous().keySet());
        }
        if (!source.anyEncoding()) {
            names.addAll(garbled().keySet());
        }
        return names;
    }

    /** The values in which the former reading has U+FFFD for a letter. */
    private Map<String, String> garbled() {
        try {
            String former = formerText(_ -> {});
            if (!former.contains(REPLACEMENT)) {
                return Map.of();
            }
            Map<String, String> found = new TreeMap<>(parse(former, _ -> {}));
            parse(text(_ -> {}), _ -> {}).forEach(found::remove);
            return found;
        } catch (GitException e) {
            return Map.of();
        }
    }

    /** The literal values of the variables that a {@code .env} would read differently; none if there is no literal reading. */
    private SortedMap<String, String> ambiguous() {
        SortedMap<String, String> found = new TreeMap<>();
        try {
            formerText(_ -> {}).lines().forEach(line -> found.putAll(isUnambiguous(line) ? Map.of() : literally(line)));
        } catch (GitException e) {
            found.clear();
        }
        return found;
    }

    private boolean isUnambiguous(String line) {
        try {
            return line.isBlank() || asDotEnv(line, _ -> {}).equals(literally(line));
        } catch (GitException e) {
            return false;
        }
    }

    /** A stack of an older release must not get another password because it is removed and added again. */
    void requireSameValues(Map<String, Service> running) {
        requireUnused(ambiguous(), running);
        if (source.anyEncoding()) {
            requireUnused(garbled(), running);
        }
    }

    private void requireUnused(Map<String, String> formerValues, Map<String, Service> running) {
        formerValues.forEach((name, value) -> running.forEach((serviceName, service) -> {
            if (service.getSpec().getTask().getContainer().getEnvList().stream()
                    .anyMatch(pair -> pair.contains(value))) {
                throw new GitException("service " + serviceName + " has another value of " + name
                        + " than the syntax of .env gives; create secret " + source.variables()
                        + " again in UTF-8, with the wanted value in single quotes");
            }
        }));
    }

    private String text(Consumer<String> warnings) {
        return Secrets.read(context, source.variables(), warnings);
    }

    private String formerText(Consumer<String> warnings) {
        return source.variables().isEmpty() ? ""
                : context.secret(source.variables()).filter(utf8 -> !REFUSED_START.matcher(utf8).lookingAt())
                        .map(String::strip).orElseGet(() -> text(warnings));
    }

    private Map<String, String> parse(String text, Consumer<String> warnings) {
        return source.dotEnv() ? asDotEnv(text, warnings) : literally(text);
    }

    private Map<String, String> asDotEnv(String text, Consumer<String> warnings) {
        String start = "secret " + source.variables() + ", ";
        try {
            return context.variables(text, warning -> warnings.accept(start + warning));
        } catch (IllegalArgumentException e) {
            throw new GitException(start + e.getMessage() + ", and create the secret again");
        }
    }

    private Map<String, String> literally(String text) {
        Map<String, String> variables = new HashMap<>();
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher variable = LITERAL.matcher(line);
            if (variable.matches()) {
                variables.put(variable.group(1), variable.group(3));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new GitException(
                        "secret " + source.variables() + " has a line that is not NAME=VALUE; create it again");
            }
        }
        return variables;
    }
}
