package io.osmia.control.internal.rules;

import com.google.protobuf.Duration;
import com.google.protobuf.util.Durations;
import io.osmia.control.Refusal;
import io.osmia.model.PortList;
import io.osmia.settings.BackupSettings;
import io.osmia.settings.ClusterLimit;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.BackupTarget;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.AcceptancePolicy.RoleAdmissionPolicy;
import io.osmia.wire.swarmkit.CAConfig;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.util.Map;
import java.util.Optional;

/** Checks of a cluster spec (rule 1.8.1). */
public final class ClusterRules {

    /** The name of every cluster. */
    public static final String NAME = "default";

    private static final Duration SHORTEST_EXPIRY = Durations.fromHours(1);

    private ClusterRules() {}

    /** Leaves out the unchanged labels for which the stored spec would be refused: they were stored before they had a meaning. */
    public static Optional<Refusal> check(ClusterSpec spec, ClusterSpec stored) {
        Optional<Refusal> refusal = check(spec);
        Optional<Refusal> former = refusal.flatMap(_ -> check(stored));
        if (former.isEmpty()) {
            return refusal;
        }
        for (Map.Entry<String, String> label : stored.getAnnotations().getLabelsMap().entrySet()) {
            String key = label.getKey();
            if (key.startsWith("osmia.") && !former.equals(check(without(stored, key)))) {
                boolean isKept = label.getValue().equals(spec.getAnnotations().getLabelsMap().get(key));
                return check(isKept ? without(spec, key) : spec, without(stored, key));
            }
        }
        return refusal;
    }

    private static ClusterSpec without(ClusterSpec spec, String label) {
        return spec.toBuilder().setAnnotations(spec.getAnnotations().toBuilder().removeLabels(label)).build();
    }

    public static Optional<Refusal> check(ClusterSpec spec) {
        return Refusal.first(
                () -> expiry(spec.getCaConfig()),
                () -> acceptance(spec),
                () -> Refusal.when(
                        !spec.getAnnotations().getLabelsOrDefault(Ipv6Visitors.LABEL, "false").matches("true|false"),
                        "the label " + Ipv6Visitors.LABEL + " is true or false"),
                () -> Refusal.when(
                        !PortList.isValid(spec.getAnnotations().getLabelsOrDefault(NetworkLabels.BYPASS, "")),
                        "the label " + NetworkLabels.BYPASS + " is a list of ports, such as 80/tcp,8000-8009/udp"),
                () -> parses(() -> BackupSettings.of(spec)),
                () -> VolumePolicy.problem(spec).map(Refusal::invalid),
                () -> parses(() -> parseAutoUpdate(spec.getAnnotations().getLabelsMap())),
                () -> ClusterLimit.problem(spec).map(Refusal::invalid),
                () -> AddressPools.of(spec).check(),
                () -> heartbeat(spec.getDispatcher().getHeartbeatPeriod()),
                () -> Refusal.when(
                        !spec.getAnnotations().getName().equals(NAME),
                        "modification of cluster name is not allowed"));
    }

    /** The stored spec; an empty one before the cluster exists. */
    public static ClusterSpec stored(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream().map(Cluster::getSpec).findFirst()
                .orElse(ClusterSpec.getDefaultInstance());
    }

    /** Checks only changed settings, so that a removed secret prevents no other update. */
    public static Optional<Refusal> backupTarget(View view, ClusterSpec former, ClusterSpec spec) {
        return BackupSettings.labels(former).equals(BackupSettings.labels(spec)) ? Optional.empty()
                : parses(() -> BackupTarget.restic(view, spec));
    }

    private static void parseAutoUpdate(Map<String, String> labels) {
        ServiceSettings.AUTO_UPDATES.stream()
                .filter(setting -> labels.containsKey(setting.key())).forEach(setting -> setting.parse(labels));
    }

    private static Optional<Refusal> parses(Runnable parser) {
        try {
            parser.run();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(Refusal.invalid(String.valueOf(e.getMessage())));
        }
    }

    private static Optional<Refusal> expiry(CAConfig config) {
        Duration expiry = config.getNodeCertExpiry();
        return Refusal.first(
                () -> readable(expiry),
                () -> Refusal.when(
                        config.hasNodeCertExpiry() && DurationRules.less(expiry, SHORTEST_EXPIRY),
                        "minimum certificate expiry time is: 1h0m0s"));
    }

    private static Optional<Refusal> acceptance(ClusterSpec spec) {
        return spec.getAcceptancePolicy().getPoliciesList().stream()
                .filter(RoleAdmissionPolicy::hasSecret)
                .map(policy -> policy.getSecret().getAlg())
                .filter(algorithm -> !algorithm.equalsIgnoreCase("bcrypt"))
                .findFirst()
                .map(algorithm -> Refusal.invalid("hashing algorithm is not supported: " + algorithm));
    }

    private static Optional<Refusal> heartbeat(Duration period) {
        return Refusal.first(
                () -> readable(period),
                () -> Refusal.when(
                        Durations.isNegative(period), "heartbeat time period cannot be a negative duration"));
    }

    private static Optional<Refusal> readable(Duration duration) {
        return DurationRules.isReadable(duration) ? Optional.empty() : Optional.of(Refusal.INVALID_ARGUMENT);
    }
}
