package io.osmia.executor.shared;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fields of a task's spec that container engines support. */
public final class ContainerFields {

    /** Supported fields of the spec and limits; a task with another field set is rejected. */
    private static final Set<String> HONOURED = Set.of(
            "image",
            "labels",
            "command",
            "args",
            "hostname",
            "env",
            "dir",
            "user",
            "groups",
            "privileges",
            "init",
            "tty",
            "open_stdin",
            "read_only",
            "stop_signal",
            "mounts",
            "stop_grace_period",
            "pull_options",
            "hosts",
            "dns_config",
            "healthcheck",
            "isolation",
            "pidsLimit",
            "sysctls",
            "capability_add",
            "capability_drop",
            "ulimits",
            "oom_score_adj",
            "secrets",
            "configs",
            "resources.nano_cpus",
            "resources.memory_bytes",
            "resources.swap_bytes",
            "resources.memory_swappiness",
            "log_driver",
            "ports",
            "networks",
            "networks.host",
            "networks.bridge",
            "host_access:moderate-shm");

    private static final Pattern PERMISSION =
            Pattern.compile(
                    "privileged|shm-size|pid|ipc|other-containers|\\*|/dev/\\S+|resource:\\S+|[\\w.-]+/([\\w.-]+=\\S+|\\*)");

    private ContainerFields() {}

    /**
     * The supported fields, with the access to the machine that its operator allows.
     *
     * @param allow the setting: permissions of {@link io.osmia.api.executor.HostAccess}, with commas between them
     * @throws IllegalArgumentException for an unknown permission
     */
    public static Set<String> honoured(String allow) {
        Set<String> fields = new TreeSet<>(HONOURED);
        for (String permission : allow.isBlank() ? new String[0] : allow.strip().split("\\s*,\\s*", -1)) {
            if (!PERMISSION.matcher(permission).matches()) {
                throw new IllegalArgumentException(
                        "'" + permission + "' in the setting allow is unknown; use privileged,"
                                + " shm-size, pid, ipc, other-containers, a path below /dev, a CDI name or resource:KIND");
            }
            fields.add("host_access:" + permission);
        }
        return fields;
    }

    /** The same fields for an engine that knows CDI names. */
    public static Set<String> withCdi(Set<String> fields) {
        return Stream.concat(fields.stream(), Stream.of("host_access:cdi")).collect(Collectors.toSet());
    }
}
