package io.osmia.shell.internal.service.flags;

import static io.osmia.settings.ServiceSettings.NAMES;
import static io.osmia.settings.ServiceSettings.PLACEMENT;
import static io.osmia.shell.internal.service.flags.ResourceFlags.reservations;
import io.osmia.client.text.FileReferenceText;
import io.osmia.client.text.MountFields;
import io.osmia.client.text.MountText;
import io.osmia.client.text.NetworkText;
import io.osmia.client.text.PortText;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.shell.internal.command.HostEntry;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.ContainerSpec.Ulimit;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.PlacementPreference;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The table of the lists in the spec of a service, with their flags. */
final class ListFlags {

    static final String PROGRAM = "Program";
    static final String KERNEL = "Privileges and kernel";
    static final String FILES = "Mounts, secrets and configs";
    static final String ENDPOINT = "Networks and ports";
    static final String RESOURCES = "Resources";

    private final List<SpecList<?>> lists = new ArrayList<>();
    private final boolean update;

    /** @param update whether there are also flags for single entries */
    ListFlags(boolean update) {
        this.update = update;
        declareProgram();
        declareKernel();
        declareFiles();
        declareEndpoint();
        declareNames();
        declareRoles();
        declareScheduling();
    }

    private void declareProgram() {
        lists.add(new SpecList<String>(PROGRAM, "environment variable", variable -> variable.split("=", 2)[0],
                spec -> container(spec).getEnvList(), (spec, all, _) -> container(spec).clearEnv().addAllEnv(all))
                .flags("--env-file", "", "FILE", EntryText::envFiles,
                        "Environment from a file with KEY=VALUE in each line; --env overrides it. Repeatable.")
                .flags("-e --env", "--env-add", "KEY[=VALUE]",
                        (words, session) -> EntryText.environment(words, session.surroundings().environment()),
                        "Environment variable; replaces all existing values. Without a value: the value in your environment. Repeatable.")
                .remove("--env-rm", "KEY").unique());
        lists.add(new SpecList<Ulimit>(PROGRAM, "ulimit", Ulimit::getName,
                spec -> container(spec).getUlimitsList(),
                (spec, all, _) -> container(spec).clearUlimits().addAllUlimits(all))
                .flags("--ulimit", "--ulimit-add", "NAME=SOFT[:HARD]", each(EntryText::ulimit),
                        "Ulimit; replaces all existing values. Repeatable.")
                .remove("--ulimit-rm", "NAME"));
    }

    private void declareKernel() {
        lists.add(new SpecList<String>(KERNEL, "group", word -> word,
                spec -> container(spec).getGroupsList(),
                (spec, all, _) -> container(spec).clearGroups().addAllGroups(all))
                .flags("--group", "--group-add", "GROUP", (words, _) -> words,
                        "Supplementary group; replaces all existing values. Repeatable.")
                .remove("--group-rm", "GROUP").clearable());
        lists.add(pairs("sysctl", ContainerSpec.Builder::getSysctlsMap,
                (container, all) -> container.clearSysctls().putAllSysctls(all))
                .flags("--sysctl", "--sysctl-add", "KEY=VALUE", EntryText.pairs("sysctl"),
                        "Kernel parameter; replaces all existing values. Repeatable.")
                .removeFirst("--sysctl-rm", "KEY", EntryText::removePair));
        lists.add(pairs("container label", ContainerSpec.Builder::getLabelsMap,
                (container, all) -> container.clearLabels().putAllLabels(all))
                .flags("--container-label", "--container-label-add", "KEY=VALUE", EntryText.pairs("container label"),
                        "Label of the containers; replaces all existing values. Repeatable.")
                .removeFirst("--container-label-rm", "KEY", EntryText::removePair)
                // Flags of their own set the labels for host access, so users do not expect to repeat them.
                .keeping((label, _) -> ServiceSettings.TABLE.named(label.getKey()).filter(Setting::ofContainer)
                        .isPresent()));
    }

    private void declareFiles() {
        lists.add(new SpecList<Mount>(FILES, "mount", Mount::getTarget,
                spec -> container(spec).getMountsList(),
                (spec, all, _) -> container(spec).clearMounts().addAllMounts(all))
                .flags("--bind", "--bind-add", "SRC:DST[:ro]", each(MountText::bind),
                        "Bind mount a path of the node into the container. Repeatable.")
                .flags("--volume", "--volume-add", "[NAME:]DST[:ro]", each(MountText::volume),
                        "Mount a volume into the container. Repeatable.")
                .flags("--tmpfs", "--tmpfs-add", "DST[:OPTIONS]", each(MountText::tmpfs),
                        "Mount a tmpfs; options: size=64m,mode=1777,ro,rw,exec,noexec. Repeatable.")
                .flags("--mount", "--mount-add", "type=TYPE,src=SRC,dst=DST", each(MountFields::parse),
                        "Mount in Docker's syntax. TYPE: volume (default), bind, tmpfs, or cluster for a volume of the cluster (src=group:NAME: any of a group). Repeatable.",
                        "Further fields: " + MountFields.OPTIONS + ".")
                .remove("--mount-rm", "DST")
                .keeping((mount, given) -> given.stream().noneMatch(one -> one.getType() == mount.getType())));
        lists.add(new SpecList<SecretReference>(FILES, "secret", secret -> secret.getFile().getName(),
                spec -> container(spec).getSecretsList(),
                (spec, all, _) -> container(spec).clearSecrets().addAllSecrets(all))
                .flags("--secret", "--secret-add --add-secret", "SECRET",
                        (words, session) -> FileReferenceText.secrets(words, session.client()),
                        "Secret as a file in /run/secrets; replaces all existing values. Repeatable. With another name, owner or mode:",
                        "  source=SECRET,target=FILE,uid=0,gid=0,mode=0444")
                .removeFirst("--secret-rm --rm-secret", "SECRET",
                        (all, word, _) -> all
                                .removeIf(one -> List.of(one.getSecretName(), one.getSecretId()).contains(word))));
        lists.add(new SpecList<ConfigReference>(FILES, "config", config -> config.getFile().getName(),
                spec -> container(spec).getConfigsList(),
                (spec, all, _) -> container(spec).clearConfigs().addAllConfigs(all))
                .flags("--config", "--config-add --add-config", "CONFIG",
                        (words, session) -> FileReferenceText.configs(words, session.client()),
                        "Config as a file in /; replaces all existing values. Repeatable. Written like --secret.")
                .removeFirst("--config-rm --rm-config", "CONFIG",
                        (all, word, _) -> all
                                .removeIf(one -> List.of(one.getConfigName(), one.getConfigId()).contains(word))));
    }

    private void declareEndpoint() {
        lists.add(new SpecList<NetworkAttachmentConfig>(ENDPOINT, "network", NetworkAttachmentConfig::getTarget,
                spec -> spec.getTaskBuilder().getNetworksList(),
                (spec, all, _) -> spec.getTaskBuilder().clearNetworks().addAllNetworks(all))
                .flags("--network", "--network-add", "NETWORK",
                        (words, session) -> NetworkText.parse(words, session.client()),
                        "Network of the tasks, or host or bridge; replaces all existing values. Repeatable. With aliases or a fixed address:",
                        "  name=NETWORK,alias=NAME,ip=ADDRESS")
                .removeFirst("--network-rm", "NETWORK", EndpointFlags::removeNetwork).unique());
        lists.add(new SpecList<>(ENDPOINT, "port", EndpointFlags::key, EndpointFlags::ports, EndpointFlags::setPorts)
                .flags("-p --publish", "--publish-add", "[PORT:]TARGET",
                        (words, _) -> words.stream().flatMap(PortText::parse).toList(),
                        "Publish a port on every node, such as 8080:80, 53:53/udp, 8000-8009:8000-8009 or 127.0.0.1:8080:80; replaces all existing values. Repeatable. Only on the nodes that run a task:",
                        "  published=8080,target=80,mode=host")
                .flags("--ports", "", "NAME:TARGET[:PORT]", each(text -> new Binding(PortText.named(text), List.of())),
                        "Like --publish with mode=host, in the syntax of swarmctl.")
                .removeFirst("--publish-rm", "[PORT:]TARGET", (all, word, _) -> EndpointFlags.removePort(all, word)));
    }

    private void declareNames() {
        lists.add(dns("name server", DNSConfig::getNameserversList,
                (dns, all) -> dns.clearNameservers().addAllNameservers(all))
                .flags("--dns", "--dns-add", "ADDRESS", (words, _) -> words,
                        "DNS server for names outside the cluster; replaces all existing values. Repeatable. Default: those of the node.")
                .remove("--dns-rm", "ADDRESS"));
        lists.add(dns("search domain", DNSConfig::getSearchList, (dns, all) -> dns.clearSearch().addAllSearch(all))
                .flags("--dns-search", "--dns-search-add", "DOMAIN", (words, _) -> words,
                        "Search domain; replaces all existing values. Repeatable. Default: those of the node.")
                .remove("--dns-search-rm", "DOMAIN"));
        lists.add(dns("DNS option", DNSConfig::getOptionsList, (dns, all) -> dns.clearOptions().addAllOptions(all))
                .flags("--dns-option", "--dns-option-add", "OPTION", (words, _) -> words,
                        "Option of resolv.conf, such as ndots:2; replaces all existing values. Repeatable.")
                .remove("--dns-option-rm", "OPTION"));
        lists.add(new SpecList<String>(NAMES, "host", word -> word,
                spec -> container(spec).getHostsList(), (spec, all, _) -> container(spec).clearHosts().addAllHosts(all))
                .flags(HostEntry.FLAG, "--host-add", "NAME:ADDRESS", each(HostEntry::line),
                        "Entry of /etc/hosts; replaces all existing values. Repeatable. --host with such a value is the same.")
                .removeFirst("--host-rm", "NAME[:ADDRESS]", (all, word, _) -> HostEntry.remove(all, word)).clearable());
    }

    private void declareRoles() {
        lists.add(new SpecList<Map.Entry<String, String>>(ServiceSettings.PROBES, "role", Map.Entry::getKey,
                ListFlags::roles, (spec, all, _) -> {
                    roles(spec).forEach(role -> container(spec).removeLabels(ProbeLabels.ROLE_PREFIX + role.getKey()));
                    all.forEach(role -> container(spec).putLabels(ProbeLabels.ROLE_PREFIX + role.getKey(),
                            role.getValue()));
                })
                .flags("--role", "--role-add", "NAME=PROBE", EntryText.pairs("role"),
                        "The name NAME.SERVICE resolves to the tasks that pass this probe, as in primary=http://:8008/primary; replaces all existing values. Repeatable.")
                .remove("--role-rm", "NAME").clearable());
    }

    private static List<Map.Entry<String, String>> roles(ServiceSpec.Builder spec) {
        return container(spec).getLabelsMap().entrySet().stream()
                .filter(label -> label.getKey().startsWith(ProbeLabels.ROLE_PREFIX))
                .map(label -> Map.entry(label.getKey().substring(ProbeLabels.ROLE_PREFIX.length()), label.getValue()))
                .toList();
    }

    private void declareScheduling() {
        lists.add(new SpecList<GenericResource>(RESOURCES, "generic resource", EntryText::kind,
                spec -> reservations(spec).getGenericList(),
                (spec, all, _) -> reservations(spec).clearGeneric().addAllGeneric(all))
                .flags("--generic-resources --generic-resource", "--generic-resources-add --generic-resource-add",
                        "KIND=N,...", (words, _) -> EntryText.genericResources(words),
                        "Generic resources to reserve, such as gpu=1. Repeatable.")
                .remove("--generic-resources-rm --generic-resource-rm", "KIND"));
        lists.add(new SpecList<String>(PLACEMENT, "constraint", ListFlags::withoutBlanks,
                spec -> placement(spec).getConstraintsList(),
                (spec, all, _) -> placement(spec).clearConstraints().addAllConstraints(all))
                .flags("--constraint", "--constraint-add", "EXPRESSION", (words, _) -> words,
                        "Placement constraint, such as node.role==manager; replaces all existing values. Repeatable.")
                .remove("--constraint-rm", "EXPRESSION",
                        (all, word, _) -> all.removeIf(one -> withoutBlanks(one).equals(withoutBlanks(word)))));
        lists.add(new SpecList<PlacementPreference>(PLACEMENT, "placement preference", PlacementFlags::text,
                spec -> placement(spec).getPreferencesList(),
                (spec, all, _) -> placement(spec).clearPreferences().addAllPreferences(all))
                .flags("--placement-pref", "--placement-pref-add", "spread=LABEL", each(PlacementFlags::preference),
                        "Placement preference, such as spread=node.labels.zone to spread tasks evenly over zones; replaces all existing values. Repeatable.")
                .remove("--placement-pref-rm", "spread=LABEL"));
    }

    @Spec
    void addTo(CommandSpec command) {
        lists.forEach(list -> list.addTo(command, update));
    }

    void replace(ServiceSpec.Builder spec, NodeConnection session) {
        lists.forEach(list -> list.replace(spec, session));
    }

    void edit(ServiceSpec.Builder spec, NodeConnection session) {
        lists.forEach(list -> list.edit(spec, session));
    }

    private static SpecList<Map.Entry<String, String>> pairs(String noun,
            Function<ContainerSpec.Builder, Map<String, String>> reader,
            BiConsumer<ContainerSpec.Builder, Map<String, String>> writer) {
        return new SpecList<Map.Entry<String, String>>(KERNEL, noun, Map.Entry::getKey,
                spec -> List.copyOf(reader.apply(container(spec)).entrySet()), (spec, all, _) -> {
                    Map<String, String> sorted = new TreeMap<>();
                    all.forEach(pair -> sorted.put(pair.getKey(), pair.getValue()));
                    writer.accept(container(spec), sorted);
                }).clearable();
    }

    /** An empty configuration is left out, because it would count as a change of a service that has none. */
    private static SpecList<String> dns(String noun, Function<DNSConfig, List<String>> reader,
            BiConsumer<DNSConfig.Builder, List<String>> writer) {
        return new SpecList<String>(NAMES, noun, word -> word, spec -> reader.apply(container(spec).getDnsConfig()),
                (spec, all, _) -> {
                    writer.accept(container(spec).getDnsConfigBuilder(), all);
                    if (container(spec).getDnsConfig().equals(DNSConfig.getDefaultInstance())) {
                        container(spec).clearDnsConfig();
                    }
                }).clearable();
    }

    private static <T> SpecList.Parser<T> each(Function<String, T> parser) {
        return (words, _) -> words.stream().map(parser).toList();
    }

    /** The key of a constraint: blanks around the operator do not matter. */
    private static String withoutBlanks(String constraint) {
        return constraint.replace(" ", "");
    }

    static ContainerSpec.Builder container(ServiceSpec.Builder spec) {
        return spec.getTaskBuilder().getContainerBuilder();
    }

    private static Placement.Builder placement(ServiceSpec.Builder spec) {
        return spec.getTaskBuilder().getPlacementBuilder();
    }
}
