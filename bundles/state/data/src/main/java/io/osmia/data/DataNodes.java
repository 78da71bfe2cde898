package io.osmia.data;

import io.osmia.model.ContainerTasks;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The facts about nodes that matter to their local data, and the words for places in messages. */
public final class DataNodes {

    private DataNodes() {}

    /** Whether the node is removed or down. */
    public static boolean isDown(View view, String nodeId) {
        return !(view.get(Table.NODES, nodeId) instanceof Node node)
                || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    /** Whether the node is removed, down, drained or paused. */
    public static boolean isAway(View view, String nodeId) {
        return isDown(view, nodeId) || (view.get(Table.NODES, nodeId) instanceof Node node
                && node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE);
    }

    /** The engine that runs the node's containers, or has done so last; empty if there is none. */
    public static String engine(View view, String nodeId) {
        String described = view.get(Table.NODES, nodeId) instanceof Node node
                ? node.getDescription().getEngine().getLabelsOrDefault(ContainerTasks.ENGINE_LABEL, "")
                : "";
        return described.isEmpty() ? ReportedVolumes.REPORTS.get(view, nodeId).getEngine() : described;
    }

    /** False if the copy's node has changed to another engine. */
    public static boolean isInEngine(View view, LocalData copy) {
        return copy.getEngine().isEmpty() || List.of("", copy.getEngine()).contains(engine(view, copy.getNodeId()));
    }

    /** Such as {@code node alpha}. */
    public static String name(View view, String nodeId) {
        return (view.get(Table.NODES, nodeId) == null ? "the removed node " : "node ") + argument(view, nodeId, false);
    }

    /** The node as a command takes it. A machine that has joined again shares its host name with its former node. */
    public static String argument(View view, String nodeId) {
        return argument(view, nodeId, true);
    }

    private static String argument(View view, String nodeId, boolean unique) {
        if (!(view.get(Table.NODES, nodeId) instanceof Node node)) {
            return nodeId;
        }
        String hostname = node.getDescription().getHostname();
        return unique && view.find(Table.NODES, By.name(hostname)).size() != 1 ? nodeId : hostname;
    }

    /** Such as {@code node alpha (12 KiB, last write 2026-01-31T08:00:00Z)}. */
    public static String describe(View view, LocalData copy) {
        String backup = copy.hasRestoredBackup()
                ? "; the restored backup is from " + Instant.ofEpochSecond(copy.getRestoredBackup().getSeconds())
                : "";
        return name(view, copy.getNodeId()) + " (" + facts(view, copy) + backup + ")";
    }

    private static String facts(View view, LocalData copy) {
        if (copy.getState() == State.LOST) {
            return "lost";
        }
        if (!isInEngine(view, copy)) {
            return "in " + copy.getEngine();
        }
        NodeVolume seen =
                ReportedVolumes.find(view, copy.getNodeId(), copy.getName()).orElse(NodeVolume.getDefaultInstance());
        if (!seen.hasBytes()) {
            return "not measured yet";
        }
        return seen.getEmpty() ? "empty"
                : String.format(Locale.ROOT, "%,d KiB, last write %s",
                        Math.ceilDiv(seen.getBytes(), 1024), Instant.ofEpochSecond(seen.getUsed().getSeconds()));
    }
}
