package io.osmia.shell.internal.cluster;

import io.osmia.model.ClusterName;
import io.osmia.model.GoDuration;
import io.osmia.settings.BackupSettings;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Driver;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show the settings of the cluster.")
final class ClusterInspect extends InspectCommand<Cluster> {

    /** The column at which the values of the summary begin. */
    private static final int INDENT = 34;

    @Parameters(paramLabel = "CLUSTER", arity = "0..1", defaultValue = Clusters.NAME, description = "Default: default.")
    private String cluster = Clusters.NAME;

    ClusterInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected Cluster find() {
        return session.client().clusters().get(cluster);
    }

    @Override
    protected void print(Cluster found) {
        summary(found).print(session.out());
    }

    private Summary summary(Cluster cluster) {
        ClusterSpec spec = cluster.getSpec();
        Summary summary = new Summary();
        summary.line("ID", cluster.getId()).line("Name", spec.getAnnotations().getName());
        summary.optional("Display name", ClusterName.of(cluster));
        summary.section("Orchestration settings", () -> summary.line(
                "Task history entries",
                Long.toString(spec.getOrchestration().getTaskHistoryRetentionLimit())));
        summary.section("Dispatcher settings", () -> summary.line(
                "Dispatcher heartbeat period",
                GoDuration.format(spec.getDispatcher().getHeartbeatPeriod())));
        if (Stream.of(NetworkLabels.POOL, NetworkLabels.POOL_MASK_LENGTH)
                .anyMatch(spec.getAnnotations()::containsLabels)) {
            summary.line("Default address pool",
                    String.join(", ", cluster.getDefaultAddressPoolList()) + " in subnets of /"
                            + cluster.getSubnetSize());
        }
        if (spec.getEncryptionConfig().getAutoLockManagers()) {
            summary.line("Managers locked", "yes");
        }
        if (Ipv6Visitors.isOn(spec)) {
            summary.line("Published ports", "IPv4 and IPv6");
        }
        if (spec.getAnnotations().getLabelsOrDefault(NetworkLabels.WIREGUARD, "").equals("true")) {
            summary.line("WireGuard", "all networks");
        }
        summary.pairs("Backups", BackupSettings.labels(spec));
        summary.section("Certificate Authority settings", () -> authority(summary, cluster));
        if (spec.getTaskDefaults().hasLogDriver()) {
            Driver driver = spec.getTaskDefaults().getLogDriver();
            summary.line("Default Log Driver", driver.getName()).pairs("Options", driver.getOptionsMap());
        }
        return summary;
    }

    private void authority(Summary summary, Cluster cluster) {
        if (cluster.getSpec().getCaConfig().hasNodeCertExpiry()) {
            summary.line(
                    "Certificate Validity Duration",
                    GoDuration.format(cluster.getSpec().getCaConfig().getNodeCertExpiry()));
        }
        summary.optional("Root digest", cluster.getRootCa().getCaCertHash());
        if (cluster.getRootCa().hasRootRotation()) {
            summary.line("Root rotation", "in progress: every node has to get a new certificate");
        }
        summary.section("External CAs", () -> cluster.getSpec()
                .getCaConfig()
                .getExternalCasList()
                .forEach(ca -> summary.line(ca.getProtocol().name(), ca.getUrl())));
        summary.section("Join Tokens", () -> summary.optional(
                "Worker", token("worker", cluster.getRootCa().getJoinTokens().getWorker()))
                .optional("Manager", token("manager", cluster.getRootCa().getJoinTokens().getManager())));
    }

    /** The token, or on a narrow terminal the command that prints it in lines that can be pasted. */
    private String token(String role, String token) {
        return INDENT + token.length() <= AtTerminal.columns(session.out())
                ? token
                : "see 'osmia cluster join-token " + role + "'";
    }
}
