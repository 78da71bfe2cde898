package io.osmia.shell.internal.cluster;

import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.LogDriverFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.KeyRotation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "update", description = "Change settings of the cluster and print its id.")
final class ClusterUpdate extends SessionCommand {

    @Parameters(paramLabel = "CLUSTER", arity = "0..1", defaultValue = Clusters.NAME, description = "Default: default.")
    private String cluster = Clusters.NAME;

    @Option(names = {"--task-history",
        "--taskhistory"}, paramLabel = "N", description = "Number of stopped tasks to keep in the history of each replica.")
    private @Nullable Long taskHistory;

    @Option(names = {"--heartbeat-period",
        "--heartbeatperiod"}, paramLabel = "TIME", description = "Time between two heartbeats of a node.")
    private @Nullable String heartbeatPeriod;

    @Option(names = "--snapshot-interval", paramLabel = "N", description = "Number of Raft log entries between two snapshots.")
    private @Nullable Long snapshotInterval;

    @Option(names = "--autolock", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Whether managers need the unlock key when they start.")
    private @Nullable Boolean autolock;

    @Option(names = "--rotate-join-token", paramLabel = "worker|manager", description = "Rotate a join token; see 'osmia cluster join-token'.")
    private @Nullable String rotateJoinToken;

    @Option(names = "--rotate-unlock-key", description = "Rotate the unlock key and print it.")
    private boolean rotateUnlockKey;

    @Option(names = "--publish-ipv6", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Whether published ports are open on the IPv6 addresses of the nodes too.")
    private @Nullable Boolean publishIpv6;

    @Option(names = "--wireguard", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Whether all traffic of tasks between nodes goes through WireGuard, which also works across NAT. New clusters have it on.")
    private @Nullable Boolean wireguard;

    @Option(names = "--default-addr-pool", paramLabel = "SUBNET", split = ",", description = "Address pool for the subnets of new networks; replaces all existing values. Repeatable. Empty: 10.0.0.0/8, then the other private ranges.")
    private @Nullable List<String> pools;

    @Option(names = "--default-addr-pool-mask-length", paramLabel = "BITS", description = "Prefix length of those subnets. Empty: 24.")
    private @Nullable String maskLength;

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final LogDriverFlags log = new LogDriverFlags();

    @Mixin
    private final AuthorityFlags authority = new AuthorityFlags();

    @Mixin
    private final BackupFlags backups = new BackupFlags();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    ClusterUpdate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (snapshotInterval != null && snapshotInterval < 0) {
            throw Failure.usage("--snapshot-interval is a number of log entries, not " + snapshotInterval);
        }
        KeyRotation rotation = rotation();
        try {
            authority.check();
            String id = Clusters.update(session, cluster, this::mergeInto, rotation);
            output.print(session, id, id, "cluster " + cluster + " updated");
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
        if (rotateUnlockKey || Boolean.TRUE.equals(autolock)) {
            session.out().flush();
            Clusters.unlockKey(session).ifPresent(key -> Clusters.printUnlockKey(session, key));
        }
    }

    private KeyRotation rotation() {
        KeyRotation.Builder rotation = KeyRotation.newBuilder().setManagerUnlockKey(rotateUnlockKey);
        switch (rotateJoinToken == null ? "" : rotateJoinToken) {
            case "" -> {}
            case "worker" -> rotation.setWorkerJoinToken(true);
            case "manager" -> rotation.setManagerJoinToken(true);
            default -> throw Failure.usage("--rotate-join-token flag must be followed by 'worker' or 'manager'");
        }
        return rotation.build();
    }

    private void mergeInto(ClusterSpec.Builder spec) {
        if (taskHistory != null) {
            spec.getOrchestrationBuilder().setTaskHistoryRetentionLimit(taskHistory);
        }
        if (heartbeatPeriod != null) {
            spec.getDispatcherBuilder().setHeartbeatPeriod(GoDuration.parse(heartbeatPeriod));
        }
        if (snapshotInterval != null) {
            spec.getRaftBuilder().setSnapshotInterval(snapshotInterval);
        }
        if (autolock != null) {
            spec.getEncryptionConfigBuilder().setAutoLockManagers(autolock);
        }
        log.mergeInto(
                spec.getTaskDefaults().getLogDriver(),
                driver -> spec.getTaskDefaultsBuilder().setLogDriver(driver),
                spec::clearTaskDefaults); // the log driver is the only task default
        labels.mergeInto(spec.getAnnotationsBuilder());
        if (wireguard != null) {
            label(spec, NetworkLabels.WIREGUARD, wireguard.toString());
        }
        label(spec, NetworkLabels.POOL, pools == null ? null : String.join(",", pools));
        label(spec, NetworkLabels.POOL_MASK_LENGTH, maskLength);
        backups.mergeInto(spec);
        if (publishIpv6 != null) {
            label(spec, Ipv6Visitors.LABEL, publishIpv6 ? "true" : "");
        }
        authority.mergeInto(spec.getCaConfigBuilder());
    }

    /** @param value null to keep the label, empty to remove it */
    static void label(ClusterSpec.Builder spec, String key, @Nullable String value) {
        if (value != null && value.isEmpty()) {
            spec.getAnnotationsBuilder().removeLabels(key);
        } else if (value != null) {
            spec.getAnnotationsBuilder().putLabels(key, value);
        }
    }
}
