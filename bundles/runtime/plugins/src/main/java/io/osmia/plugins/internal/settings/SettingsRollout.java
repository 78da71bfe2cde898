package io.osmia.plugins.internal.settings;

import io.grpc.Status;
import io.osmia.model.NodeSoftware;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One change of a plugin's settings. The nodes try the values one after the other, and only then are they stored: a leader that dies
 * in between leaves nothing to undo.
 *
 * @param former the stored values
 */
record SettingsRollout(NodeTrials trials, PluginValues former, PluginValues next, TrialReport report) {

    /**
     * The nodes that use a plugin, in the order of their trials. The leader comes last, because its plugins act on the whole cluster.
     *
     * @param executor whether workers use the plugin too
     */
    static List<Node> nodes(List<Node> all, String leaderId, boolean executor) {
        return all.stream()
                .filter(node -> node.getId().equals(leaderId)
                        || (canTry(node) && (executor || node.getRole() == NodeRole.MANAGER)))
                .sorted(Comparator.comparing((Node node) -> node.getId().equals(leaderId))
                        .thenComparing(SettingsRollout::name))
                .toList();
    }

    /** After an election, working nodes are UNKNOWN for a moment. */
    private static boolean canTry(Node node) {
        return node.getStatus().getState() != NodeStatus.State.DOWN && node.hasDescription()
                && !NodeSoftware.isStock(node);
    }

    private static String name(Node node) {
        String hostname = node.getDescription().getHostname();
        return hostname.isEmpty() ? node.getId() : hostname;
    }

    /** Throws the status for the caller if a node refuses the values or {@code store} fails. */
    void run(List<Node> nodes, Runnable store) {
        List<Node> asked = new ArrayList<>();
        try {
            for (Node node : nodes) {
                asked.add(node);
                Optional<String> refusal = trials.refusal(node.getId(), next, report);
                if (refusal.isPresent()) {
                    throw Status.FAILED_PRECONDITION.withDescription("plugin " + next.getName()
                            + " fails with these settings on node " + name(node) + ": " + refusal.get()
                            + "; all nodes keep the previous settings").asRuntimeException();
                }
            }
            if (!report.isDryRun()) {
                store.run();
            }
        } catch (RuntimeException e) {
            // The answers do not matter: a node that refuses a trial has the stored values too.
            asked.forEach(node -> trials.refusal(node.getId(), former, TrialReport.untried()));
            throw e;
        }
    }
}
