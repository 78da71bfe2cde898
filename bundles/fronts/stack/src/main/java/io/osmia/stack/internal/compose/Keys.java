package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.text.Nearest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            Map.entry(SERVICE + ".extends", "file service"),
            Map.entry(SERVICE + ".env_file", "path required"),
            Map.entry(SERVICE + ".healthcheck", "test interval timeout retries start_period start_interval disable"),
            Map.entry(SERVICE + ".logging", "driver options"),
            Map.entry(SERVICE + ".ports", "name target published protocol mode host_ip"),
            Map.entry(SERVICE + ".networks.*", "aliases driver_opts"),
            Map.entry(SERVICE + ".volumes", "type source target read_only bind volume tmpfs"),
            Map.entry(SERVICE + ".volumes.bind", "propagation"),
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
            Map.entry("", "name models"),
            Map.entry(SERVICE,
                    "annotations attach blkio_config build cgroup cgroup_parent cgroupns_mode container_name cpu_count"
                            + " cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec"
                            + " develop device_cgroup_rules devices domainname expose external_links gpus ipc label_file"
                            + " links mac_address mem_limit mem_reservation mem_swappiness memswap_limit models network_mode"
                            + " oom_kill_disable pid pids_limit platform post_start pre_start pre_stop privileged provider pull_policy runtime"
                            + " pull_refresh_after scale security_opt shm_size storage_opt tmpfs use_api_socket userns_mode uts volume_driver volumes_from"),
            Map.entry(SERVICE + ".depends_on.*", "restart"),
            Map.entry(SERVICE + ".env_file", "format"),
            Map.entry(SERVICE + ".ports", "app_protocol"),
            Map.entry(SERVICE + ".volumes", "consistency image"),
            Map.entry(SERVICE + ".networks.*",
                    "ipv4_address ipv6_address link_local_ips mac_address priority gw_priority interface_name"),
            Map.entry(SERVICE + ".volumes.bind", "create_host_path selinux recursive"),
            Map.entry(DEPLOY + ".resources.reservations", "devices"),
            Map.entry("networks.*", "enable_ipv4 enable_ipv6"),
            Map.entry("networks.*.ipam", "options"),
            Map.entry("networks.*.ipam.config", "aux_addresses"));

    private static final Map<String, String> ADVICE = Map.ofEntries(
            Map.entry("name", "the command names the stack"),
            Map.entry("build", "build and push the image first"),
            Map.entry("links", "services of one network find each other by name"),
            Map.entry("expose", "services of one network reach all ports of each other"),
            Map.entry("network_mode", "for the machine's network, use the external network 'host'"),
            Map.entry("devices", "use the label osmia.devices"),
            Map.entry("ipc", "use the label osmia.ipc"),
            Map.entry("pid", "use the label osmia.pid"),
            Map.entry("privileged", "use the label osmia.privileged"),
            Map.entry("tmpfs", "use an entry of 'volumes' with the type tmpfs"),
            Map.entry("shm_size", "use the label osmia.shm-size"),
            Map.entry("scale", "use deploy.replicas"),
            Map.entry("cpus", "use deploy.resources.limits.cpus"),
            Map.entry("mem_limit", "use deploy.resources.limits.memory"),
            Map.entry("pids_limit", "use deploy.resources.limits.pids"),
            Map.entry("mem_reservation", "use deploy.resources.reservations.memory"));

    private Keys() {}

    /** The document without extensions ({@code x-...}) and without the keys that have no effect. */
    static Value effective(Value document, Findings findings) {
        return effective(document, "", findings);
    }

    private static Value effective(Value value, String path, Findings findings) {
        if (value.isList()) {
            return value.changeEach(item -> effective(item, path, findings));
        }
        if (!value.isMap() || !KNOWN.containsKey(path)) {
            return KNOWN.containsKey(path + ".*") ? value.changeEach(entry -> effective(entry, path + ".*", findings))
                    : value;
        }
        List<String> known = words(KNOWN, path);
        Map<String, Value> kept = new LinkedHashMap<>();
        value.map().forEach((key, entry) -> {
            if (known.contains(key)) {
                kept.put(key, effective(entry, path.isEmpty() ? key : path + "." + key, findings));
            } else if (words(WITHOUT_EFFECT, path).contains(key)) {
                findings.warn(entry, "'" + key + "' has no effect in a stack"
                        + (ADVICE.containsKey(key) ? "; " + ADVICE.get(key) : ""));
            } else if (!key.startsWith("x-")) {
                findings.add(
                        entry.problem("unknown key '" + key + "'" + (path.isEmpty() ? "" : " in '" + value.key() + "'")
                                + "; " + advice(key, path)));
            }
        });
        return value.with(kept);
    }

    private static String advice(String key, String path) {
        if (path.isEmpty() && key.equals("include")) {
            return "give each file with its own -c";
        }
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
