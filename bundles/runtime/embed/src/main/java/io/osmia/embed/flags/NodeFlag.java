package io.osmia.embed.flags;

import io.osmia.text.Nearest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The flags of {@code osmia node}. Each one sets the corresponding configuration key. */
public enum NodeFlag {
    STATE_DIR("--state-dir", "DIR", "osmia.state.dir", "directory of this node's state; short: -d"),
    LISTEN_REMOTE_API(
            "--listen-remote-api",
            "HOST:PORT",
            "osmia.listen.remote",
            "where other nodes and clients connect (0.0.0.0:4242); port 0 takes a free one"),
    ADVERTISE_REMOTE_API(
            "--advertise-remote-api", "HOST:PORT", "osmia.advertise.remote",
            "address that other nodes use for the remote API"),
    LISTEN_RAFT_API(
            "--listen-raft-api", "HOST:PORT", "osmia.listen.raft",
            "where other managers reach raft (the port after the remote API's)"),
    ADVERTISE_RAFT_API(
            "--advertise-raft-api", "HOST:PORT", "osmia.advertise.raft", "address that other managers use for raft"),
    JOIN_ADDR(
            "--join-addr", "HOST:PORT", "osmia.join.addr",
            "a manager of the cluster to join; without it, a new node founds one"),
    JOIN_TOKEN(
            "--join-token", "TOKEN|@FILE", "osmia.join.token",
            "the token from 'osmia cluster join-token'; safer in OSMIA_JOIN_TOKEN"),
    AUTOLOCK(
            "--autolock", "", "osmia.autolock",
            "found a cluster whose managers need the unlock key to start again"),
    UNLOCK_KEY(
            "--unlock-key", "KEY|@FILE", "osmia.unlock.key",
            "key that unlocks a locked manager; safer in OSMIA_UNLOCK_KEY"),
    FORCE_NEW_CLUSTER(
            "--force-new-cluster", "", "osmia.force.new.cluster",
            "continue as the only manager, with the state on disk"),
    EXPIRED_GRACE(
            "--expired-grace", "TIME", "osmia.expired.grace",
            "how long after its expiry a certificate may be renewed (168h); 0: never"),
    LISTEN_CONTROL_API(
            "--listen-control-api", "PATH", "osmia.listen.control",
            "unix socket of the local API (STATE_DIR/osmia.sock)"),
    LISTEN_SSH(
            "--listen-ssh", "[HOST]:PORT", "osmia.ssh.listen",
            "serve 'osmia shell' over SSH; without HOST on loopback only (off)"),
    SSH_AUTHORIZED_KEYS(
            "--ssh-authorized-keys", "FILE", "osmia.ssh.authorized.keys",
            "file with the SSH keys and their roles (STATE_DIR/conf/authorized_keys)"),
    LISTEN_METRICS(
            "--listen-metrics", "[HOST]:PORT", "osmia.metrics.listen",
            "serve metrics for Prometheus; without HOST on loopback only (off)"),
    LISTEN_DOCKER(
            "--listen-docker", "[HOST]:PORT", "osmia.listen.docker",
            "serve the Docker API with mutual TLS, usually 0.0.0.0:2376; without HOST on loopback only (off)"),
    DOCKER_NAMES(
            "--docker-names", "NAME,...", "osmia.listen.docker.names",
            "further host names and addresses in the certificate of that port"),
    LISTEN_DASHBOARD(
            "--listen-dashboard", "[HOST]:PORT", "osmia.listen.dashboard",
            "serve the dashboard with TLS, usually 0.0.0.0:4280 (on loopback only, without TLS)"),
    DASHBOARD_NAMES(
            "--dashboard-names", "NAME,...", "osmia.listen.dashboard.names",
            "further host names and addresses in the certificate of that port; links use the first"),
    HOSTNAME("--hostname", "NAME", "osmia.hostname", "name of this node in the cluster (the machine's host name)"),
    AVAILABILITY(
            "--availability", "active|pause|drain", "osmia.availability",
            "availability with which the node joins (active)"),
    ALLOW_HOST_PROCESSES(
            "--allow-host-processes",
            "",
            "osmia.process.enabled",
            "let services of image osmia/host run programs of this machine"),
    EXECUTOR(
            "--executor", "docker|podman", "osmia.executor",
            "executor for containers (docker if it is installed, else podman)"),
    GENERIC_NODE_RESOURCES(
            "--generic-node-resources",
            "KIND=N|NAME,...",
            "osmia.generic.resources",
            "generic resources that tasks can reserve, such as gpu=2 or gpu=FIRST,gpu=SECOND"),
    STOP_TASKS_ON_EXIT(
            "--stop-tasks-on-exit", "", "osmia.stop.tasks",
            "end the tasks when the node stops, instead of leaving them"),
    LOG_LEVEL("--log-level", "error|warn|info|debug", "osmia.log.level",
            "lowest level that is logged (info); short: -l");

    private final String flag;
    private final String argument;
    private final String key;
    private final String help;

    NodeFlag(String flag, String argument, String key, String help) {
        this.flag = flag;
        this.argument = argument;
        this.key = key;
        this.help = help;
    }

    public static Optional<NodeFlag> of(String flag) {
        return Arrays.stream(values()).filter(f -> f.flag.equals(flag)).findFirst();
    }

    /** @throws UsageException with the nearest flag, when there is none of this name */
    public static NodeFlag named(String name) throws UsageException {
        return of(name).orElseThrow(() -> new UsageException("unknown flag " + name + Nearest.withHint(
                Nearest.question(name, Arrays.stream(values()).map(NodeFlag::flag).toList()),
                "'osmia node --help' lists the flags")));
    }

    public String flag() {
        return flag;
    }

    /** Name of the framework property for the value. */
    public String key() {
        return key;
    }

    /**
     * Whether the value is a secret. Because other users can see command lines, it can also be read from a file, {@code
     * @path}, or from the environment.
     */
    public boolean isSecret() {
        return this == JOIN_TOKEN || this == UNLOCK_KEY;
    }

    /** The environment variable that can replace a secret flag. */
    public String variable() {
        return "OSMIA_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public boolean takesArgument() {
        return !argument.isEmpty();
    }

    /** The flag with the placeholder of its argument. */
    public String usage() {
        return takesArgument() ? flag + " " + argument : flag;
    }

    public String help() {
        return help;
    }
}
