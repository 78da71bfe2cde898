package io.osmia.addon.git;

import io.osmia.client.plugin.ControllerContext;
import io.osmia.wire.swarmkit.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The secret of {@code --variables}. Release 1.1.0 took each line literally, and its stacks keep that reading until a person switches:
 * a database may have been created with such a password.
 */
record SecretVariables(ControllerContext context, Source source) {

    private static final Pattern LITERAL = Pattern.compile("(?:export )?(\\w+)=(['\"]?)(.*)\\2");

    Map<String, String> read(Consumer<String> warnings) {
        return source.dotEnv() ? asDotEnv(text(), warnings) : literally(text());
    }

    /** The literal values of the variables that a {@code .env} would read differently; none if there is no literal reading. */
    SortedMap<String, String> ambiguous() {
        SortedMap<String, String> found = new TreeMap<>();
        try {
            text().lines().forEach(line -> found.putAll(isUnambiguous(line) ? Map.of() : literally(line)));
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

    /** A stack of release 1.1.0 must not get another password because it is removed and added again. */
    void requireSameValues(Map<String, Service> running) {
        ambiguous().forEach((name, literal) -> running.forEach((serviceName, service) -> {
            if (service.getSpec().getTask().getContainer().getEnvList().stream()
                    .anyMatch(pair -> pair.contains(literal))) {
                throw new GitException("service " + serviceName + " has another value of " + name
                        + " than the syntax of .env gives; create secret " + source.variables()
                        + " again, with the wanted value in single quotes");
            }
        }));
    }

    private String text() {
        return Secrets.read(context, source.variables());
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
