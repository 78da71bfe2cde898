package io.osmia.shell.internal.service.flags;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.shell.internal.command.HostEntry;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags of an update that change some name servers, search domains, options or hosts, and leave the others. */
@Heading("Name resolution")
final class DnsEntryFlags {

    @Option(names = "--dns-add", paramLabel = "ADDRESS", description = "Add a name server. Repeatable.")
    private @Nullable List<String> servers;

    @Option(names = "--dns-rm", paramLabel = "ADDRESS", description = "Remove a name server. Repeatable.")
    private @Nullable List<String> serversRemoved;

    @Option(names = "--dns-search-add", paramLabel = "DOMAIN", description = "Add a search domain. Repeatable.")
    private @Nullable List<String> search;

    @Option(names = "--dns-search-rm", paramLabel = "DOMAIN", description = "Remove a search domain. Repeatable.")
    private @Nullable List<String> searchRemoved;

    @Option(names = "--dns-option-add", paramLabel = "OPTION", description = "Add an option of resolv.conf. Repeatable.")
    private @Nullable List<String> options;

    @Option(names = "--dns-option-rm", paramLabel = "OPTION", description = "Remove an option of resolv.conf. Repeatable.")
    private @Nullable List<String> optionsRemoved;

    @Option(names = "--host-add", paramLabel = "NAME:ADDRESS", description = "Add an entry of /etc/hosts. Repeatable.")
    private @Nullable List<String> hosts;

    @Option(names = "--host-rm", paramLabel = "NAME[:ADDRESS]", description = "Remove an entry of /etc/hosts. Repeatable.")
    private @Nullable List<String> hostsRemoved;

    void mergeInto(ServiceSpec.Builder spec) {
        if (Stream.of(servers, serversRemoved, search, searchRemoved, options, optionsRemoved)
                .anyMatch(Objects::nonNull)) {
            DNSConfig former = spec.getTask().getContainer().getDnsConfig();
            DnsFlags.set(spec.getTaskBuilder().getContainerBuilder(), DNSConfig.newBuilder()
                    .addAllNameservers(
                            EntryFlags.words("name server", former.getNameserversList(), servers, serversRemoved))
                    .addAllSearch(EntryFlags.words("search domain", former.getSearchList(), search, searchRemoved))
                    .addAllOptions(EntryFlags.words("DNS option", former.getOptionsList(), options, optionsRemoved))
                    .build());
        }
        if (hosts != null || hostsRemoved != null) {
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
            List<String> left = container.getHostsList();
            for (String word : EntryFlags.given(hostsRemoved)) {
                left = without(left, word);
            }
            List<String> added = EntryFlags.given(hosts).stream().map(HostEntry::line).toList();
            container.clearHosts().addAllHosts(EntryFlags.words("host", left, added, null));
        }
    }

    /** Removes a name from the lines of /etc/hosts; a line stays while it has another name. */
    private static List<String> without(List<String> lines, String word) {
        List<String> meant = word.contains(":") || word.contains("=") ? fields(HostEntry.line(word)) : List.of(word);
        List<String> left = new ArrayList<>();
        for (String line : lines) {
            List<String> fields = new ArrayList<>(fields(line));
            boolean addressFits = meant.size() == 1 || meant.getFirst().equals(fields.getFirst());
            if (!addressFits || !fields.subList(1, fields.size()).remove(meant.getLast())) {
                left.add(line);
            } else if (fields.size() > 1) {
                left.add(String.join(" ", fields));
            }
        }
        if (left.equals(lines)) {
            throw Failure.refused("there is no host " + word + " to remove");
        }
        return left;
    }

    private static List<String> fields(String line) {
        return List.of(line.strip().split("\\s+", -1));
    }
}
