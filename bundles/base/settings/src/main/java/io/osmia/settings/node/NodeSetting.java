package io.osmia.settings.node;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of a node: flag of {@code osmia node}, key in {@code conf/io.osmia.node.cfg}, syntax, default and help. */
public enum NodeSetting {
    STATE_DIR("--state-dir", "state.dir", Syntax.DIRECTORY, "",
            "directory of this node's state; short flag: -d"),
    LISTEN_REMOTE_API("--listen-remote-api", "listen.remote", Syntax.ADDRESS, "0.0.0.0:4242",
            "listen address for other nodes and clients (%s); port 0 picks a free port"),
    ADVERTISE_REMOTE_API("--advertise-remote-api", "advertise.remote", Syntax.ADDRESS, "",
            "address that other nodes use for the remote API"),
    LISTEN_RAFT_API("--listen-raft-api", "listen.raft", Syntax.ADDRESS, "",
            "listen address for Raft traffic between managers (default: the remote API's port + 1)"),
    ADVERTISE_RAFT_API("--advertise-raft-api", "advertise.raft", Syntax.ADDRESS, "",
            "address that other managers use for raft"),
    JOIN_ADDR("--join-addr", "join.addr", Syntax.MANAGER, "",
            "address of a manager of the cluster to join; without it, a new node initializes one"),
    JOIN_TOKEN("--join-token", "join.token", Syntax.TOKEN, "",
            "the token from 'osmia cluster join-token'; safer to pass in OSMIA_JOIN_TOKEN"),
    AUTOLOCK("--autolock", "autolock", Syntax.SWITCH, "",
            "initialize a cluster whose managers need the unlock key to start again"),
    UNLOCK_KEY("--unlock-key", "unlock.key", Syntax.KEY, "",
            "key that unlocks a locked manager; safer to pass in OSMIA_UNLOCK_KEY"),
    FORCE_NEW_CLUSTER("--force-new-cluster", "force.new.cluster", Syntax.SWITCH, "",
            "recover from a lost quorum: start as the only manager, from the state on disk"),
    EXPIRED_GRACE("--expired-grace", "expired.grace", Syntax.TIME, "168h",
            "how long after its expiry a certificate may be renewed (%s); 0: never"),
    LISTEN_CONTROL_API("--listen-control-api", "listen.control", Syntax.PATH, "osmia.sock",
            "unix socket of the local API (STATE_DIR/%s)"),
    LISTEN_SSH("--listen-ssh", "ssh.listen", Syntax.OPTIONAL_ADDRESS, "",
            "serve 'osmia shell' over SSH; without HOST on loopback only (default: off)"),
    SSH_AUTHORIZED_KEYS("--ssh-authorized-keys", "ssh.authorized.keys", Syntax.FILE, "conf/authorized_keys",
            "file with the SSH keys and their roles (STATE_DIR/%s)"),
    LISTEN_METRICS("--listen-metrics", "metrics.listen", Syntax.OPTIONAL_ADDRESS, "",
            "serve metrics for Prometheus; without HOST on loopback only (default: off)"),
    LISTEN_DOCKER("--listen-docker", "listen.docker", Syntax.OPTIONAL_ADDRESS, "",
            "serve the Docker API with mutual TLS, usually 0.0.0.0:2376; without HOST on loopback only (default: off)"),
    DOCKER_NAMES("--docker-names", "listen.docker.names", Syntax.HOST_NAMES, "",
            "additional host names and addresses in the certificate of that port"),
    LISTEN_DASHBOARD("--listen-dashboard", "listen.dashboard", Syntax.OPTIONAL_ADDRESS, "",
            "serve the dashboard with TLS, usually 0.0.0.0:4280 (on loopback only, without TLS)"),
    DASHBOARD_NAMES("--dashboard-names", "listen.dashboard.names", Syntax.HOST_NAMES, "",
            "additional host names and addresses in the certificate of that port; links use the first"),
    HOSTNAME("--hostname", "hostname", Syntax.NAME, "",
            "name of this node in the cluster (the machine's host name)"),
    AVAILABILITY("--availability", "availability", Syntax.AVAILABILITY, "active",
            "availability with which the node joins (%s)"),
    ALLOW_HOST_PROCESSES("--allow-host-processes", "process.enabled", Syntax.SWITCH, "",
            "allow services with the image osmia/host to run programs directly on this machine"),
    EXECUTOR("--executor", "executor", Syntax.EXECUTOR, "",
            "executor for containers (docker if it is installed, else podman)"),
    GENERIC_NODE_RESOURCES("--generic-node-resources", "generic.resources", Syntax.RESOURCES, "",
            "generic resources that tasks can reserve, such as gpu=2 or gpu=FIRST,gpu=SECOND"),
    STOP_TASKS_ON_EXIT("--stop-tasks-on-exit", "stop.tasks", Syntax.SWITCH, "",
            "stop the tasks when the node stops, instead of leaving them running"),
    WITHOUT("--without", "without", Syntax.BUNDLES, "",
            "run without these bundles: " + OptionalBundle.list(_ -> true).replace(",", ", ")),
    LOG_LEVEL("--log-level", "log.level", Syntax.LOG_LEVEL, "info",
            "lowest level that is logged (%s); short flag: -l"),
    PLUGINS_SIGNED("", "plugins.signed", Syntax.SWITCH, "",
            "accept only signed plugins, regardless of the cluster's setting"),
    SEAL("", "seal", Syntax.SWITCH, "true",
            "encrypt log and snapshots; only tests turn this off");

    private final String flag;
    private final String key;
    private final Syntax syntax;
    private final String fallback;
    private final String help;

    NodeSetting(String flag, String key, Syntax syntax, String fallback, String help) {
        this.flag = flag;
        this.key = key;
        this.syntax = syntax;
        this.fallback = fallback;
        this.help = help;
    }

    /** The settings that have a flag. */
    public static List<NodeSetting> flags() {
        return Stream.of(values()).filter(setting -> !setting.flag.isEmpty()).toList();
    }

    public static Optional<NodeSetting> of(String flag) {
        return flags().stream().filter(setting -> setting.flag.equals(flag)).findFirst();
    }

    public String flag() {
        return flag;
    }

    public String key() {
        return key;
    }

    /** Whether the node's file can set it. The others are needed before the file is read, or belong to a plugin. */
    public boolean isInFile() {
        return this != STATE_DIR && this != WITHOUT && this != LOG_LEVEL && this != ALLOW_HOST_PROCESSES;
    }

    /** The framework property that carries the value of the flag. */
    public String property() {
        return "osmia." + key;
    }

    public Syntax syntax() {
        return syntax;
    }

    /** The default; may be empty. */
    public String fallback() {
        return fallback;
    }

    /** Other users can see command lines, so a secret can also come from a file, {@code @path}, or from the environment. */
    public boolean isSecret() {
        return syntax == Syntax.TOKEN || syntax == Syntax.KEY;
    }

    /** The environment variable that can replace a secret flag. */
    public String variable() {
        return "OSMIA_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public boolean takesArgument() {
        return syntax != Syntax.SWITCH;
    }

    public String help() {
        return help.replace("%s", fallback);
    }
}
