package io.osmia.settings.node;

import io.osmia.model.GenericResources;
import io.osmia.text.HostPort;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The valid values of a node's setting, for flags and files alike. */
public enum Syntax {
    SWITCH(""),
    ADDRESS("HOST:PORT"),
    /** The address of a port that an empty value turns off. */
    OPTIONAL_ADDRESS("[HOST]:PORT"),
    MANAGER("HOST:PORT"),
    HOST_NAMES("NAME,..."),
    /** Rule 7.4.3. */
    TOKEN("TOKEN|@FILE"),
    /** Rule 7.12.3. */
    KEY("KEY|@FILE"),
    TIME("TIME"),
    NAME("NAME"),
    DIRECTORY("DIR"),
    FILE("FILE"),
    PATH("PATH"),
    AVAILABILITY("active|pause|drain"),
    LOG_LEVEL("error|warn|info|debug"),
    EXECUTOR("docker|podman"),
    BUNDLES("BUNDLE,..."),
    RESOURCES("KIND=N|NAME,...");

    private final String placeholder;

    Syntax(String placeholder) {
        this.placeholder = placeholder;
    }

    public String placeholder() {
        return placeholder;
    }

    /** Whether blanks, quotes and {@code #} belong to the value. */
    public boolean isFreeText() {
        return this == NAME || this == DIRECTORY || this == FILE || this == PATH;
    }

    /**
     * The error message, if the value is invalid. It never contains a secret, because many people can read logs.
     *
     * @param name the flag or key that has the value
     */
    public Optional<String> fault(String name, String value) {
        UnaryOperator<String> broken = rule -> name + " " + rule + ", not '" + value + "'";
        return switch (this) {
            case SWITCH -> unless(value.matches("true|false"), broken.apply("must be true or false"));
            case ADDRESS ->
                unless(value.matches("\\S+") && parses(HostPort::parse, value), broken.apply("takes HOST:PORT"));
            case OPTIONAL_ADDRESS -> value.isEmpty() ? Optional.empty() : ADDRESS.fault(name, value);
            case MANAGER -> ADDRESS.fault(name, value)
                    .or(() -> unless(!value.matches(":\\d+|.*:0+"), broken.apply("names a manager's HOST:PORT")));
            case HOST_NAMES ->
                unless(list(value).stream().allMatch(host -> host.matches("(\\*\\.)?[\\w.-]+|[\\p{XDigit}:.]+")),
                        broken.apply("must be a list of host names and IP addresses"));
            case TOKEN -> unless(value.matches("SWMTKN-(1|2-[01])-[^-]{50}-[^-]{25}"),
                    "invalid join token; 'osmia cluster join-token worker' on a manager prints the right one");
            case KEY -> unless(value.matches("SWMKEY-1-[A-Za-z0-9+/]{43}"),
                    "invalid key string: an unlock key begins with SWMKEY-1-, as 'osmia cluster unlock-key' printed it");
            case TIME -> unless(!value.contains("-") && parses(Syntax::duration, value),
                    broken.apply("must be a duration such as 168h or 1h30m, or 0"));
            case NAME, DIRECTORY, FILE, PATH -> unless(!value.isBlank(), name + " needs a value");
            case AVAILABILITY, LOG_LEVEL ->
                unless(value.matches(placeholder), broken.apply("must be one of " + placeholder.replace("|", ", ")));
            case EXECUTOR -> Optional.empty(); // plugins add further kinds
            case BUNDLES -> {
                String all = OptionalBundle.list(_ -> true);
                yield unless(list(all).containsAll(list(value)), broken.apply("must be a list of " + all));
            }
            case RESOURCES -> unless(parses(GenericResources::parse, value),
                    broken.apply("must be one number or several names for each kind, such as gpu=2,nic=eth1,nic=eth2"));
        };
    }

    static List<String> list(String value) {
        return Stream.of(value.split(",", -1)).map(String::strip).filter(item -> !item.isEmpty()).toList();
    }

    static Duration duration(String value) {
        return value.equals("0") ? Duration.ZERO : Duration.parse("PT" + value);
    }

    private static boolean parses(Function<String, ?> parser, String value) {
        try {
            var _ = parser.apply(value);
            return true;
        } catch (IllegalArgumentException | DateTimeParseException e) {
            return false;
        }
    }

    private static Optional<String> unless(boolean valid, String message) {
        return valid ? Optional.empty() : Optional.of(message);
    }
}
