package io.osmia.api.notification;

import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that needs the attention of an operator. Viewers and notifiers read all of it, so no text may contain a secret value.
 * The manager cuts texts to 1,000 characters.
 *
 * @param code for programs, such as {@code node-down}: a lower-case letter, then up to 62 lower-case letters, digits and hyphens
 * @param kind of the object, such as {@code cluster}, {@code node}, {@code service}, {@code secret} or {@code plugin}
 * @param id of the object; empty if it has only a name
 * @param name of the object, for people
 * @param cause one or two sentences
 * @param nextStep what to do; may be empty
 * @param command a command line for the next step; may be empty
 * @param since when the manager first saw the problem; it ignores this value in a report
 * @param failedService the name of the service whose failure has led to this problem; may be empty
 */
public record Problem(String code, Severity severity, String kind, String id, String name, String cause,
        String nextStep,
        String command, Instant since, String failedService) {

    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9-]{0,62}");

    /** In rising order. */
    public enum Severity {
        WARNING,
        CRITICAL
    }

    /** @throws IllegalArgumentException if the code or the kind is not such a word */
    public Problem {
        Stream.of(code, severity, kind, id, name, cause, nextStep, command, since, failedService)
                .forEach(Objects::requireNonNull);
        if (!WORD.matcher(code).matches() || !WORD.matcher(kind).matches()) {
            throw new IllegalArgumentException(
                    "code and kind of a problem have to match " + WORD + ": " + code + ", " + kind);
        }
    }

    /** A problem that follows from no failed service. */
    public Problem(String code, Severity severity, String kind, String id, String name, String cause, String nextStep,
            String command, Instant since) {
        this(code, severity, kind, id, name, cause, nextStep, command, since, "");
    }

    /** A problem that can wait for working hours. */
    public static Problem warning(String code, String kind, String id, String name, String cause) {
        return new Problem(code, Severity.WARNING, kind, id, name, cause, "", "", Instant.EPOCH);
    }

    /** A problem that users notice, or soon will. */
    public static Problem critical(String code, String kind, String id, String name, String cause) {
        return new Problem(code, Severity.CRITICAL, kind, id, name, cause, "", "", Instant.EPOCH);
    }

    /** This problem with advice. */
    public Problem next(String step, String commandLine) {
        return new Problem(code, severity, kind, id, name, cause, step, commandLine, since, failedService);
    }

    /**
     * This problem as a result of the failure of a service. While that failure is a problem too, {@code osmia status} and the dashboard
     * show both as one.
     *
     * @param service its name; empty for none
     */
    public Problem afterFailureOf(String service) {
        return new Problem(code, severity, kind, id, name, cause, nextStep, command, since, service);
    }

    /** Identifies the problem while it lasts; severity and texts may change meanwhile. */
    public String key() {
        return code + "/" + kind + "/" + (id.isEmpty() ? name : id);
    }
}
