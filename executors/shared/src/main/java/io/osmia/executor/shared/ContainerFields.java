package io.osmia.executor.shared;

import java.util.Set;

/** Fields of a task's spec that container engines support. */
public final class ContainerFields {

    /** Supported fields of the spec and limits; a task with another field set is rejected. */
    public static final Set<String> HONOURED = Set.of(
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
            "networks.bridge");

    private ContainerFields() {}
}
