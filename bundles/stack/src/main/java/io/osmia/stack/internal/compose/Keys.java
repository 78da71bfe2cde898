package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.text.Nearest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The keys of a stack file. An unknown key is a problem; a key of the Compose specification that has no effect earns a warning. */
final class Keys {

    private static final String SERVICE = "services.*";
    private static final String DEPLOY = SERVICE + ".deploy";
    private static final String UPDATE = "parallelism delay failure_action monitor max_failure_ratio order";
    private static final String REFERENCE = "source target uid gid mode";

    /** The keys below each path. {@code *} is a name of the user's; the items of a list have the path of the list. */
    private static final Map<String, String> KNOWN = Map.ofEntries(
            Map.entry("", "version services networks volumes secrets configs"),
            Map.entry(SERVICE,
                    "image command entrypoint environment env_file working_dir user group_add hostname labels"
                            + " init tty stdin_open read_only stop_signal stop_grace_period healthcheck logging ports networks dns"
                            + " dns_search dns_opt extra_hosts volumes secrets configs cap_add cap_drop sysctls ulimits"
                            + " oom_score_adj isolation restart deploy extends profiles depends_on"),
            Map.entry(SERVICE + ".depends_on.*", "condition required"),
            Map.entry("include", "path project_directory env_file"),
            Map.entry(SERVICE + ".build",
                    "context dockerfile dockerfile_inline args labels target network no_cache no_cache_filter pull"
                            + " cache_from cache_to extra_hosts shm_size additional_contexts ssh secrets platforms"),
            Map.entry(SERVICE + ".extends", "file service"),
            Map.entry(SERVICE + ".env_file", "path required"),
            Map.entry(SERVICE + ".healthcheck", "test interval timeout retries start_period start_interval disable"),
            Map.entry(SERVICE + ".logging", "driver options"),
            Map.entry(SERVICE + ".ports", "name target published protocol mode host_ip"),
            Map.entry(SERVICE + ".networks.*", "aliases driver_opts"),
            Map.entry(SERVICE + ".volumes", "type source target read_only bind volume tmpfs"),
            Map.entry(SERVICE + ".volumes.bind", "propagation recursive"),
            Map.entry(SERVICE + ".volumes.volume", "nocopy subpath labels"),
            Map.entry(SERVICE + ".volumes.tmpfs", "size mode"),
            Map.entry(SERVICE + ".secrets", REFERENCE),
            Map.entry(SERVICE + ".configs", REFERENCE),
            Map.entry(SERVICE + ".ulimits.*", "soft hard"),
            Map.entry(DEPLOY,
                    "mode replicas labels endpoint_mode placement resources restart_policy update_config rollback_config"),
            Map.entry(DEPLOY + ".placement", "constraints preferences max_replicas_per_node"),
            Map.entry(DEPLOY + ".placement.preferences", "spread"),
            Map.entry(DEPLOY + ".resources", "limits reservations"),
            Map.entry(DEPLOY + ".resources.limits", "cpus memory pids"),
            Map.entry(DEPLOY + ".resources.reservations", "cpus memory generic_resources"),
            Map.entry(DEPLOY + ".resources.reservations.generic_resources", "discrete_resource_spec"),
            Map.entry(DEPLOY + ".resources.reservations.generic_resources.discrete_resource_spec", "kind value"),
            Map.entry(DEPLOY + ".restart_policy", "condition delay max_attempts window"),
            Map.entry(DEPLOY + ".update_config", UPDATE),
            Map.entry(DEPLOY + ".rollback_config", UPDATE),
            Map.entry("networks.*", "name external labels driver driver_opts internal attachable ipam"),
            Map.entry("networks.*.external", "name"),
            Map.entry("networks.*.ipam", "driver config"),
            Map.entry("networks.*.ipam.config", "subnet gateway ip_range"),
            Map.entry("volumes.*", "name external labels driver driver_opts"),
            Map.entry("volumes.*.external", "name"),
            Map.entry("secrets.*", "name external labels file environment template_driver driver driver_opts"),
            Map.entry("secrets.*.external", "name"),
            Map.entry("configs.*", "name external labels file environment content template_driver"),
            Map.entry("configs.*.external", "name"));

    private static final Map<String, String> WITHOUT_EFFECT = Map.ofEntries(
            Map.entry("", "name models include"),
            Map.entry(SERVICE,
                    "annotations attach blkio_config build cgroup cgroup_parent cgroupns_mode container_name cpu_count"
                            + " cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec"
                            + " develop device_cgroup_rules devices domainname expose external_links gpus ipc label_file"
                            + " links mac_address mem_limit mem_reservation mem_swappiness memswap_limit models network_mode"
                            + " oom_kill_disable pid pids_limit platform post_start pre_start pre_stop privileged provider pull_policy runtime"
                            + " pull_refresh_after scale security_opt shm_size storage_opt tmpfs use_api_socket userns_mode uts volume_driver volumes_from"),
            Map.entry(SERVICE + ".depends_on.*", "restart"),
            Map.entry(SERVICE + ".env_file", "format"),
            Map.entry(SERVICE + ".build", "tags provenance sbom isolation privileged entitlements ulimits"),
            Map.entry(SERVICE + ".ports", "app_protocol"),
            Map.entry(SERVICE + ".volumes", "consistency image"),
            Map.entry(SERVICE + ".networks.*",
                    "ipv4_address ipv6_address link_local_ips mac_address priority gw_priority interface_name"),
            Map.entry(SERVICE + ".volumes.bind", "create_host_path selinux"),
            Map.entry(DEPLOY + ".resources.reservations", "devices"),
            Map.entry("networks.*", "enable_ipv4 enable_ipv6"),
            Map.entry("networks.*.ipam", "options"),
            Map.entry("networks.*.ipam.config", "aux_addresses"));

    /** Those of the keys without effect that Compose mode applies. */
    private static final Set<String> OF_COMPOSE = Set.of("name", "include", "build", "container_name", "links", "cpus",
            "mem_limit", "mem_reservation", "pids_limit", "scale", "devices", "privileged", "network_mode", "shm_size",
            "tmpfs",
            "ipc", "pid", "security_opt", "volumes_from", "platform", "format", "create_host_path", "selinux",
            "pull_policy");

    /** Those that confine a task. Without them it would be more open than its file says, so every mode applies or refuses them. */
    private static final Set<String> PROTECTIONS =
            Set.of("cpus", "mem_limit", "pids_limit", "network_mode", "security_opt",
                    "runtime", "userns_mode", "cpu_quota");

    /** Docker refuses a stack file with one of these, so nobody relies on their being ignored. Every mode applies them. */
    private static final Set<String> AMOUNTS = Set.of("scale", "mem_reservation");

    /** Compose mode refuses these. {@code docker stack deploy} accepts them, and its files have to keep working. */
    private static final Set<String> OF_DOCKER_FILES = Set.of("ipv4_address", "ipv6_address", "mac_address",
            "external_links", "cgroupns_mode", "credential_spec");

    private static final String GPUS = "gpus";
    private static final String VOLUMES_FROM = "volumes_from";

    /** Those that are refused, with the alternative. All others are harmless. */
    private static final Map<String, String> ALTERNATIVES = Map.of(
            "ipv4_address ipv6_address link_local_ips mac_address interface_name",
            "tasks have no fixed addresses or interfaces; remove it, and reach the service by its name",
            GPUS, "reserve the generic resource gpu, and set the label osmia.devices to resource:gpu",
            "external_links", "join an external network of the other service, and use its name",
            "post_start pre_start pre_stop", "put the command into the entrypoint, or into a service of its own",
            "cpu_quota cpu_count cpu_percent", "use 'cpus'",
            "label_file", "use 'labels'",
            "volume_driver", "give each volume a 'driver'",
            "use_api_socket", "mount /var/run/docker.sock",
            "device_cgroup_rules", "use 'devices'",
            "cgroup cgroupns_mode credential_spec models provider runtime userns_mode uts",
            "remove it, or run 'docker compose up' at the cluster's socket");

    private final Findings findings;

    /** Gets the path and the entry of a key without effect in a stack file, and says whether to keep it. */
    private final BiPredicate<String, Value> keeps;

    private Keys(Findings findings, BiPredicate<String, Value> keeps) {
        this.findings = findings;
        this.keeps = keeps;
    }

    /** The document without extensions ({@code x-...}) and without the keys that have no effect. */
    static Value effective(Value document, Findings findings) {
        return new Keys(findings, (path, entry) -> {
            if (isAppliedOrRefused(path, entry)) {
                return true;
            }
            if (entry.key().equals("include")) {
                findings.add(entry.problem("'include' needs --compose; or give each file with its own -c"));
            } else if (OF_COMPOSE.contains(entry.key()) || alternative(path, entry).isPresent()) {
                findings.unlikeCompose(entry, entry.key());
            } else {
                findings.harmless(entry, entry.key());
            }
            return false;
        }).effective(document, "");
    }

    /** Whether a stack file keeps a key that Compose files have. */
    private static boolean isAppliedOrRefused(String path, Value entry) {
        String key = entry.key();
        if (OF_DOCKER_FILES.contains(key) || (key.equals("userns_mode") && "host".equals(entry.content()))) {
            return false;
        }
        return PROTECTIONS.contains(key) || AMOUNTS.contains(key) || key.equals(VOLUMES_FROM)
                || alternative(path, entry).isPresent();
    }

    /** The document without extensions. */
    static Value ofCompose(Value document, Findings findings) {
        return new Keys(findings, (_, _) -> true).effective(document, "");
    }

    /** Checks the merged document, so that a later file or a profile can take a refused key away. */
    static void checkCompose(Value document, Findings findings) {
        new Keys(findings, (path, entry) -> {
            Optional<String> alternative = alternative(path, entry).filter(_ -> entry.isSet());
            if (alternative.isPresent()) {
                refuse(entry, alternative.get(), findings);
            } else if (!OF_COMPOSE.contains(entry.key())) {
                findings.harmless(entry, entry.key());
            }
            return false;
        }).effective(document, "");
    }

    /** The same for a stack file, which has only the keys left that are applied or refused. */
    static void checkStack(Value document, Findings findings) {
        new Keys(findings, (path, entry) -> {
            if (entry.isSet() && entry.key().equals(VOLUMES_FROM)) {
                findings.add(entry.problem("'volumes_from' needs --compose; or list the mounts under 'volumes'"));
            } else if (entry.isSet()) {
                alternative(path, entry).ifPresent(advice -> refuse(entry, advice, findings));
            }
            return false;
        }).effective(document, "");
    }

    private static void refuse(Value entry, String alternative, Findings findings) {
        findings.add(entry.problem("a service cannot have '" + entry.key() + "': " + alternative));
    }

    private static Optional<String> alternative(String path, Value entry) {
        String key = path.endsWith(".reservations") ? GPUS : entry.key();
        return ALTERNATIVES.entrySet().stream().filter(keys -> List.of(keys.getKey().split(" ")).contains(key))
                .map(Map.Entry::getValue).findFirst();
    }

    private Value effective(Value value, String path) {
        if (value.isList()) {
            return value.changeEach(item -> effective(item, path));
        }
        if (!value.isMap() || !KNOWN.containsKey(path)) {
            return KNOWN.containsKey(path + ".*") ? value.changeEach(entry -> effective(entry, path + ".*")) : value;
        }
        List<String> known = words(KNOWN, path);
        Map<String, Value> kept = new LinkedHashMap<>();
        value.map().forEach((key, entry) -> {
            if (!known.contains(key) && !words(WITHOUT_EFFECT, path).contains(key)) {
                if (!key.startsWith("x-")) {
                    findings.add(entry
                            .problem("unknown key '" + key + "'" + (path.isEmpty() ? "" : " in '" + value.key() + "'")
                                    + "; " + advice(key, path)));
                }
            } else if (known.contains(key) || keeps.test(path, entry)) {
                kept.put(key, effective(entry, path.isEmpty() ? key : path + "." + key));
            }
        });
        return value.with(kept);
    }

    private static String advice(String key, String path) {
        Optional<String> near = Nearest.to(key,
                Stream.concat(words(KNOWN, path).stream(), words(WITHOUT_EFFECT, path).stream()).toList());
        return Stream.of(SERVICE, DEPLOY, DEPLOY + ".placement")
                .filter(other -> words(KNOWN, other).contains(key))
                .map(other -> "it belongs below " + other.replace("*", "NAME"))
                .findFirst()
                .or(() -> near.map(word -> "did you mean '" + word + "'?"))
                .orElse(path.equals(SERVICE) ? "check its spelling and its indentation"
                        : "known are " + String.join(", ", words(KNOWN, path)));
    }

    private static List<String> words(Map<String, String> table, String path) {
        return table.containsKey(path) ? List.of(table.get(path).split(" ")) : List.of();
    }
}
