package io.osmia.settings;

import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The published ports that lead only to the tasks with a role (rule 5.15).
 *
 * @param byPort the names of roles by published port, for all its protocols
 */
public record PortRoles(Map<Integer, String> byPort) {

    private static final Pattern ENTRY = Pattern.compile("([1-9][0-9]{0,4})=(\\S{1,63})");

    static PortRoles parse(String label) {
        Map<Integer, String> roles = new TreeMap<>();
        for (String text : HostAccessLabels.entries(label)) {
            Matcher entry = ENTRY.matcher(text);
            if (!entry.matches() || roles.put(Integer.valueOf(entry.group(1)), entry.group(2)) != null) {
                throw new IllegalArgumentException(
                        "give each published port one role, as in 5432=primary,5433=replica");
            }
        }
        return new PortRoles(Collections.unmodifiableMap(roles));
    }

    /** An entry without its port is a mistake, since the port that was meant would lead to all tasks. */
    Optional<String> problem(ServiceSpec spec) {
        Set<String> roles = ProbeLabels.roles(spec.getTask()).keySet();
        Set<Integer> published = spec.getEndpoint().getPortsList().stream()
                .filter(port -> port.getPublishMode() == PortConfig.PublishMode.INGRESS)
                .map(PortConfig::getPublishedPort).collect(Collectors.toSet());
        for (Map.Entry<Integer, String> entry : byPort.entrySet()) {
            if (!published.contains(entry.getKey())) {
                return Optional.of("the service does not publish port " + entry.getKey()
                        + " in mode ingress; correct or remove that entry");
            }
            if (!roles.contains(entry.getValue())) {
                return Optional.of(
                        "the service has no such role; add the label " + ProbeLabels.ROLE_PREFIX + entry.getValue());
            }
        }
        return Optional.empty();
    }
}
