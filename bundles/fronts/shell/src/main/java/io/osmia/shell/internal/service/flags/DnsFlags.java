package io.osmia.shell.internal.service.flags;

import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Heading;
import io.osmia.shell.internal.command.HostEntry;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for name resolution. An empty value clears a list. */
@Heading(ServiceSettings.NAMES)
final class DnsFlags {

    @Option(names = "--dns", paramLabel = "ADDRESS", description = "Name server for names outside the cluster; replaces all. Repeatable. Default: those of the node.")
    private @Nullable List<String> servers;

    @Option(names = "--dns-search", paramLabel = "DOMAIN", description = "Search domain; replaces all. Repeatable. Default: those of the node.")
    private @Nullable List<String> search;

    @Option(names = "--dns-option", paramLabel = "OPTION", description = "Option of resolv.conf, such as ndots:2; replaces all. Repeatable.")
    private @Nullable List<String> options;

    @Option(names = HostEntry.FLAG, paramLabel = "NAME:ADDRESS", description = "Entry of /etc/hosts; replaces all. Repeatable. --host with such a value is the same.")
    private @Nullable List<String> hosts;

    void mergeInto(ServiceSpec.Builder spec) {
        if (hosts != null) {
            spec.getTaskBuilder().getContainerBuilder().clearHosts()
                    .addAllHosts(EntryText.nonEmpty(hosts).stream().map(HostEntry::line).toList());
        }
        if (servers == null && search == null && options == null) {
            return;
        }
        ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
        DNSConfig former = container.getDnsConfig();
        DNSConfig dns = DNSConfig.newBuilder()
                .addAllNameservers(chosen(servers, former.getNameserversList()))
                .addAllSearch(chosen(search, former.getSearchList()))
                .addAllOptions(chosen(options, former.getOptionsList()))
                .build();
        set(container, dns);
    }

    /** An empty configuration is left out, because it would count as a change of a service that has none. */
    static void set(ContainerSpec.Builder container, DNSConfig dns) {
        container.clearDnsConfig();
        if (!dns.equals(DNSConfig.getDefaultInstance())) {
            container.setDnsConfig(dns);
        }
    }

    private static List<String> chosen(@Nullable List<String> given, List<String> former) {
        return given == null ? former : EntryText.nonEmpty(given);
    }
}
