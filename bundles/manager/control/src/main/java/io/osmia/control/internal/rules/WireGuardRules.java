package io.osmia.control.internal.rules;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a change of the setting that sends all networks through WireGuard (rule 5.13). */
public final class WireGuardRules {

    private static final int MOST_NAMES = 10;

    private WireGuardRules() {}

    public static Optional<Refusal> check(View view, ClusterSpec former, ClusterSpec spec) {
        String value = value(spec);
        if (value.equals(value(former)) || value.equals("false")) {
            return Optional.empty();
        }
        if (!NetworkUse.asksForWireGuard(spec)) {
            return Optional.of(
                    Refusal.invalid("label " + NetworkLabels.WIREGUARD + " is true or false, not '" + value + "'"));
        }
        List<String> unable = view.find(Table.NODES, By.ALL).stream()
                .flatMap(node -> lack(node).map(why -> node.getDescription().getHostname() + " (" + why + ")").stream())
                .sorted().limit(MOST_NAMES).toList();
        return unable.isEmpty() ? Optional.empty()
                : Optional.of(new Refusal(Status.Code.FAILED_PRECONDITION, "WireGuard would disconnect "
                        + String.join(", ", unable) + "; correct that and restart the node, or remove it"));
    }

    private static String value(ClusterSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault(NetworkLabels.WIREGUARD, "false");
    }

    /** A node that is DOWN or has no networks loses nothing by the change. */
    private static Optional<String> lack(Node node) {
        Map<String, String> labels = node.getDescription().getEngine().getLabelsMap();
        if (node.getStatus().getState() == NodeStatus.State.DOWN || !labels.containsKey(NetworkLabels.ROUTES)) {
            return Optional.empty();
        }
        return Optional.ofNullable(labels.get(NetworkLabels.KEY_OFF));
    }
}
