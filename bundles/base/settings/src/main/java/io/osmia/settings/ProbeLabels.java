package io.osmia.settings;

import io.osmia.text.QuotedWords;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the probes of a task. A malformed label, stored before it had a meaning, counts as absent. */
public final class ProbeLabels {

    public static final String ROLE_PREFIX = "osmia.role.";

    private static final String COMMAND = "exec:";
    private static final String DNS_LABEL = "(?!-)[A-Za-z0-9-]{1,63}(?<!-)";
    /** An IP address is no name: it would look as if the probe connected to it. */
    private static final Pattern PORT_FORM =
            Pattern.compile("(?<scheme>https?|tcp)://(?![0-9.]+:)(?<name>(?:" + DNS_LABEL
                    + "\\.){0,9}" + DNS_LABEL + "|):(?<port>[1-9][0-9]{0,4})(?<path>/[!-~]{0,1000})?");
    /** The names {@code tasks.SERVICE} and {@code preview.SERVICE} have other meanings. */
    private static final Pattern ROLE_NAME = Pattern.compile("(?!(tasks|preview)$)[a-z][a-z0-9-]{0,30}(?<!-)");
    private static final int HIGHEST_PORT = 65_535;
    /** Each role costs a probe in each task, and an address in each network. */
    private static final int MOST_ROLES = 8;

    private ProbeLabels() {}

    /** Whether the key is one of the container's labels for probes. */
    public static boolean includes(String key) {
        return ServiceSettings.READY.covers(key) || ServiceSettings.ROLE.covers(key)
                || ServiceSettings.PROBE_PERIOD.covers(key);
    }

    public static Optional<Probe> readiness(TaskSpec task) {
        return Optional.ofNullable(task.getContainer().getLabelsMap().get(ServiceSettings.READY.key()))
                .flatMap(ProbeLabels::wellFormed);
    }

    /** The probes by the names of their roles, sorted. */
    public static Map<String, Probe> roles(TaskSpec task) {
        Map<String, Probe> roles = new TreeMap<>();
        task.getContainer().getLabelsMap().forEach((key, text) -> {
            if (key.startsWith(ROLE_PREFIX) && ROLE_NAME.matcher(role(key)).matches()) {
                wellFormed(text).ifPresent(probe -> roles.put(role(key), probe));
            }
        });
        return roles;
    }

    public static Duration period(TaskSpec task) {
        return ServiceSettings.PROBE_PERIOD.of(ServiceSpec.newBuilder().setTask(task).build());
    }

    private static String role(String key) {
        return key.substring(ROLE_PREFIX.length());
    }

    private static Optional<Probe> wellFormed(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    static Probe parse(String text) {
        if (text.startsWith(COMMAND) && !text.strip().equals(COMMAND)) {
            return command(text.substring(COMMAND.length()));
        }
        Matcher url = PORT_FORM.matcher(text);
        if (url.matches() && Integer.parseInt(url.group("port")) <= HIGHEST_PORT) {
            int port = Integer.parseInt(url.group("port"));
            if (!url.group("scheme").equals("tcp")) {
                return new Probe.Http(url.group("scheme").equals("https"), url.group("name"), port,
                        Objects.requireNonNullElse(url.group("path"), "/"));
            }
            if (url.group("name").isEmpty() && url.group("path") == null) {
                return new Probe.Tcp(port);
            }
        }
        throw new IllegalArgumentException(
                "write it like http://:8080/ready, https://example.org:8443/ready or tcp://:5432, or like 'exec:pg_isready -q'");
    }

    private static Probe command(String line) {
        try {
            return new Probe.Command(List.copyOf(QuotedWords.of(COMMAND, line)));
        } catch (IllegalArgumentException e) {
            // The cause quotes the whole line, which may not fit into a refusal.
            throw new IllegalArgumentException("a quote is not closed", e);
        }
    }

    static Duration checkedPeriod(Duration period) {
        if (period.toSeconds() < 1 || period.getNano() != 0 || period.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("give whole seconds, from 1s to 1h");
        }
        return period;
    }

    static Optional<String> problemOfRoles(ServiceSpec spec) {
        List<String> names = spec.getTask().getContainer().getLabelsMap().keySet().stream()
                .filter(key -> key.startsWith(ROLE_PREFIX)).map(ProbeLabels::role).sorted().toList();
        if (names.size() > MOST_ROLES) {
            return Optional.of("a service can have at most " + MOST_ROLES + " roles");
        }
        return names.stream().filter(name -> !ROLE_NAME.matcher(name).matches()).findFirst()
                .map(name -> "'" + UnknownLabel.shortened(name)
                        + "' cannot name a role; use up to 31 lower-case letters,"
                        + " digits and dashes, but not 'tasks' or 'preview'");
    }
}
