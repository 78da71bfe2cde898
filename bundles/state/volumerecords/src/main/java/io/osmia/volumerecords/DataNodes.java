package io.osmia.volumerecords;

import io.osmia.model.NodeSoftware;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The facts about nodes that matter to their local data, and the words for places in messages. */
public final class DataNodes {

    private DataNodes() {}

    /** Whether the node is removed or down. */
    public static boolean isDown(View view, String nodeId) {
        return !(view.get(Table.NODES, nodeId) instanceof Node node)
                || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    /** Whether the node is a stock worker, which reports no volumes. */
    static boolean isStock(View view, String nodeId) {
        return view.get(Table.NODES, nodeId) instanceof Node node && NodeSoftware.isStock(node);
    }

    /** Whether the node is removed, down, drained or paused. */
    public static boolean isAway(View view, String nodeId) {
        return isDown(view, nodeId) || (view.get(Table.NODES, nodeId) instanceof Node node
                && node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE);
    }

    /** Whether the copy is in the engine that its node uses now, or one of the two engines is unknown. */
    public static boolean isInEngine(View view, Copy copy) {
        return copy.engine().isEmpty()
                || List.of("", copy.engine()).contains(ReportedVolumes.engine(view, copy.nodeId()));
    }

    /** The tasks of the node that mount one of the names under any policy, including the ended ones. */
    public static Stream<Task> tasksMounting(View view, String nodeId, Collection<String> names) {
        return nodeId.isEmpty() ? Stream.empty()
                : view.find(Table.TASKS, By.node(nodeId)).stream().filter(task -> NamedVolumes.mayMount(task.getSpec(),
                        names)
                        && !Collections.disjoint(names, NamedVolumes.names(NamedVolumes.mounts(task, true).stream())));
    }

    /** The node in a message, such as {@code node alpha}. */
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

    /** The copy in a message, such as {@code node alpha (12 KiB, last write 2026-01-31T08:00:00Z)}. */
    public static String describe(View view, Copy copy) {
        String backup = copy.stored().hasRestoredBackup()
                ? "; the restored backup is from "
                        + Instant.ofEpochSecond(copy.stored().getRestoredBackup().getSeconds())
                : "";
        return name(view, copy.nodeId()) + " (" + facts(view, copy) + backup + ")";
    }

    private static String facts(View view, Copy copy) {
        if (copy.state() == State.LOST) {
            return "lost";
        }
        if (!isInEngine(view, copy)) {
            return "in " + copy.engine();
        }
        NodeVolume seen =
                ReportedVolumes.find(view, copy.nodeId(), copy.name()).orElse(NodeVolume.getDefaultInstance());
        if (!seen.hasBytes()) {
            return "not measured yet";
        }
        return seen.getEmpty() ? "empty"
                : String.format(Locale.ROOT, "%,d KiB, last write %s",
                        Math.ceilDiv(seen.getBytes(), 1024), Instant.ofEpochSecond(seen.getUsed().getSeconds()));
    }
}
