package io.osmia.api.admission;

import java.util.List;
import java.util.Locale;

/**
 * What the operators have given a team.
 *
 * @param namePrefixes how the names of its objects begin; no name belongs to two teams
 * @param hosts its host names in lower case, each with an optional {@code *.} at its start
 * @param folders the folders of the nodes below which it may have bind mounts
 * @param ports the published ports that are kept for it
 * @param networks the names of the networks of others that it may join
 */
public record TeamFacts(String name, List<String> namePrefixes, List<String> hosts, List<String> folders,
        List<PortRange> ports, List<String> networks) {

    public TeamFacts {
        namePrefixes = List.copyOf(namePrefixes);
        hosts = List.copyOf(hosts);
        folders = List.copyOf(folders);
        ports = List.copyOf(ports);
        networks = List.copyOf(networks);
    }

    /** A team that may join no networks of others. */
    public TeamFacts(String name, List<String> namePrefixes, List<String> hosts, List<String> folders,
            List<PortRange> ports) {
        this(name, namePrefixes, hosts, folders, ports, List.of());
    }

    /** Both ends belong to the range. */
    public record PortRange(int first, int last) {}

    public boolean ownsName(String object) {
        return namePrefixes.stream().anyMatch(object::startsWith);
    }

    public boolean ownsHost(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        return hosts.stream()
                .anyMatch(own -> own.startsWith("*.") ? lower.endsWith(own.substring(1)) : lower.equals(own));
    }

    public boolean ownsPort(int port) {
        return ports.stream().anyMatch(range -> range.first() <= port && port <= range.last());
    }
}
