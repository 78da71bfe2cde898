package io.osmia.shell.internal.plugin;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RollOutProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A change of plugins on one node after another. Each node checks the change itself, and by default the first refusal stops the
 * rollout. The leader runs the rollout; this class prints its progress.
 */
final class RolloutRun {

    /** The change of one node. */
    interface Change {

        /** The reason why the node needs no change; empty if it needs one. */
        String unnecessary(NodePluginList node);

        /** Writes the change into the request to the leader. */
        void putInto(PluginRollout.Builder rollout);

        /** The jar to install; an empty path for other changes. */
        default Path jar() {
            return Path.of("");
        }

        /** Sends the change to one node, for the dry run that precedes a confirmation. */
        PluginChange make(NodeOrders orders, NodePluginList node);

        /** The command that undoes the change on the changed nodes. */
        String wayBack(PluginChange made);
    }

    private final NodeConnection session;
    private final RolloutOptions options;
    private final Change change;

    // all below: guarded by this
    private final Map<String, NodePluginList> left = new LinkedHashMap<>();
    private final List<String> done = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<PluginChange> results = new ArrayList<>();
    private String wayBack = "";
    private boolean stopped;

    RolloutRun(NodeConnection session, RolloutOptions options, Change change) {
        this.session = session;
        this.options = options;
        this.change = change;
    }

    /** Changes the nodes. If a node is unreachable and failures stop the rollout, no node is changed. */
    void over(List<NodePluginList> nodes) {
        if (nodes.isEmpty()) {
            throw Failure.refused("no nodes; 'osmia node ls' lists them");
        }
        for (NodePluginList node : nodes) {
            if (node.away().isEmpty()) {
                left.put(node.id(), node);
            } else {
                failed(node, node.away());
            }
        }
        if (stopped) {
            throw Failure.refused(String.join("; ", failures)
                    + "; nothing was changed on any node: wait for the unavailable nodes, name the others with"
                    + " --node, or skip them with --on-failure continue");
        }
        List<NodePluginList> wanting =
                left.values().stream().filter(node -> change.unnecessary(node).isEmpty()).toList();
        if (!wanting.isEmpty()) {
            change(wanting);
        } else if (isForWholeCluster()) {
            byLeader(List.of()); // records the change for nodes that join later
        }
        finish();
    }

    /** Whether the change also applies to nodes that are unreachable or join later. */
    private boolean isForWholeCluster() {
        return options.nodes.isAll() && !options.trial.dryRun;
    }

    private void change(List<NodePluginList> nodes) {
        try {
            byLeader(nodes);
        } catch (StatusRuntimeException e) {
            switch (e.getStatus().getCode()) {
                // The rollout has not begun.
                case FAILED_PRECONDITION, INVALID_ARGUMENT, PERMISSION_DENIED, UNIMPLEMENTED -> throw e;
                default -> throw lost(String.valueOf(e.getStatus().getDescription()));
            }
        }
    }

    private void byLeader(List<NodePluginList> nodes) {
        PluginRollout.Builder rollout = PluginRollout.newBuilder()
                .setParallelism(options.parallelism())
                .setCarryOn(!options.stops());
        nodes.forEach(node -> rollout.addNodeIds(node.id()));
        change.putInto(rollout);
        // The dry run of a rollback has to show the version that all nodes would get. The leader stores no dry run.
        rollout.setWholeCluster(isForWholeCluster() || (options.nodes.isAll() && rollout.hasRollback()));
        new NodeOrders(session).rollOut(rollout.build(), change.jar(), this::heard);
    }

    private void heard(RollOutProgress progress) {
        NodePluginList node = seen(progress.getNodeId());
        try {
            done(node, NodeOrders.made(progress));
        } catch (StatusRuntimeException e) {
            failed(node, Failure.of(e).getMessage());
        }
    }

    private synchronized NodePluginList seen(String id) {
        NodePluginList node = left.get(id);
        if (node == null) {
            throw new IllegalStateException(
                    "the leader reported on node " + id + ", which was not asked for or is done");
        }
        return node;
    }

    private synchronized void done(NodePluginList node, PluginChange made) {
        passOverUntil(node);
        done.add(node.name());
        results.add(made);
        wayBack = change.wayBack(made);
        say(node, ChangeText.text(made));
        options.trial.print(session, made.getImpactsList());
    }

    private synchronized void failed(NodePluginList node, String why) {
        passOverUntil(node);
        failures.add("node " + node.name() + ": " + why);
        stopped |= options.stops();
    }

    /** Removes the node from the remaining nodes, and reports the nodes before it that need no change. */
    private void passOverUntil(NodePluginList node) {
        Iterator<NodePluginList> next = left.values().iterator();
        while (left.containsKey(node.id())) {
            NodePluginList before = next.next();
            String unnecessary = change.unnecessary(before);
            if (before.id().equals(node.id())) {
                next.remove();
            } else if (!unnecessary.isEmpty()) {
                say(before, unnecessary);
                next.remove();
            }
        }
    }

    private void say(NodePluginList node, String text) {
        Words.print(session.out(), VisibleText.line(node.name()) + ": ", VisibleText.line(text));
        session.out().flush();
    }

    private synchronized void finish() {
        if (!stopped) {
            left.values().forEach(node -> say(node, change.unnecessary(node)));
            left.clear();
        }
        if (!failures.isEmpty()) {
            throw Failure.refused(summary());
        }
        if (!options.nodes.isAll()) {
            ChangeText.warnOfOtherManagers(session, results);
        }
    }

    /** The error for a broken stream. The rollout has ended if the leader has changed, but goes on if only the connection broke. */
    private synchronized Failure lost(String why) {
        List<String> parts = new ArrayList<>(failures);
        parts.add("the connection to the rollout was lost: " + why);
        parts.add("done: " + (done.isEmpty() ? "no node" : sorted(done)));
        parts.add("no result from: " + sorted(left.values().stream().map(NodePluginList::name).toList()));
        parts.add("'osmia plugin ls --all' shows what was done, and running the command again does the rest");
        return Failure.refused(String.join("; ", parts));
    }

    private String summary() {
        List<String> parts = new ArrayList<>(failures);
        if (!left.isEmpty()) {
            parts.add(
                    "stopped there, not changed: " + sorted(left.values().stream().map(NodePluginList::name).toList()));
        }
        if (!done.isEmpty() && !options.trial.dryRun) {
            parts.add("done: " + sorted(done) + "; '" + wayBack + "' rolls it back");
        }
        return String.join("; ", parts);
    }

    private static String sorted(List<String> names) {
        return names.stream().sorted().collect(Collectors.joining(", "));
    }
}
