package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.FeatureLevel;
import io.osmia.model.Rejections;
import io.osmia.roles.Membership;
import io.osmia.settings.BackupSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NodeSummary;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The problems of managers and nodes, with their texts. */
public final class ProblemRules {

    /** Problem: the managers have no quorum. */
    private static final String NO_LEADER = "no-leader";
    /** Problem: the leader cannot commit its pending changes. */
    public static final String LEADER_STALLED = "leader-stalled";

    /** Problem: the managers lose their quorum if one more fails. */
    private static final String QUORUM_AT_RISK = "quorum-at-risk";
    /** Problem: a manager does not answer the leader. */
    private static final String MANAGER_UNREACHABLE = "manager-unreachable";
    /** Problem: the manager that you are connected to cannot write its Raft log, as on a full disk. */
    private static final String MANAGER_LOG_FAILED = "manager-log-failed";
    /** Problem: a node sends no heartbeats. */
    private static final String NODE_DOWN = "node-down";
    /** Problem: many nodes stopped sending heartbeats at the same time. */
    private static final String NODES_SILENT = "nodes-silent";

    /** Problem: a node's container engine has stopped or hangs. */
    private static final String ENGINE_DOWN = "engine-down";

    /** Problem: all nodes are down, drained or paused. */
    private static final String NO_ACTIVE_NODE_CODE = "no-active-node";

    /** Problem: the cluster was restored with {@code --rehearsal}, and writes no backups. */
    private static final String REHEARSAL = "rehearsal";

    static final Problem IN_REHEARSAL = Problem.warning(REHEARSAL, "cluster", "", "backups",
            "This cluster was restored with --rehearsal: it writes no backups, sends no alerts and orders no certificates.")
            .next("If it replaces the real cluster, end the rehearsal.",
                    "osmia cluster update --label-rm " + BackupSettings.REHEARSAL);

    static final Problem NO_ACTIVE_NODE = Problem
            .critical(NO_ACTIVE_NODE_CODE, "cluster", "", "nodes",
                    "No node is ready and active: no new task can start.")
            .next("Activate or add a node.", "osmia node ls");

    public static final Problem STALLED = Problem.critical(LEADER_STALLED, "cluster", "", "managers",
            "The leader commits no changes: writes fail, and failed tasks are not replaced.")
            .next("Check the disks of the managers, and whether large packets pass between them.", "osmia node doctor");

    private ProblemRules() {}

    /** A single manager has no reserve either, but its owner knows that. */
    static Optional<Problem> ofManagers(List<Membership.Member> members, boolean leaderStalled, View view) {
        long reachable = members.stream().filter(Membership.Member::reachable).count();
        int quorum = members.size() / 2 + 1;
        if (members.stream().noneMatch(Membership.Member::leader) || reachable < quorum) {
            return Optional.of(noLeader(members, view));
        }
        if (leaderStalled) {
            return Optional.of(STALLED);
        }
        if (reachable > quorum || members.size() == 1) {
            return Optional.empty();
        }
        return Optional.of(Problem.warning(QUORUM_AT_RISK, "cluster", "", "managers",
                reachable + " of " + members.size() + " managers are reachable: the quorum is lost if one more fails.")
                .next(reachable < members.size() ? "Start or replace the unreachable managers."
                        : "Promote another node to manager.", "osmia cluster status"));
    }

    public static Problem noLeader(List<Membership.Member> members, View view) {
        String missing = members.stream().filter(member -> !member.reachable())
                .map(member -> host(member, member.raftAddress(), view)).sorted().collect(Collectors.joining(", "));
        Problem problem = Problem.critical(NO_LEADER, "cluster", "", "managers",
                "There is no leader: nothing can be changed, and this state may be old. Tasks keep running."
                        + (missing.isEmpty() ? "" : " No answer from " + missing + "."));
        int quorum = members.size() / 2 + 1;
        if (members.stream().filter(Membership.Member::reachable).count() >= quorum) {
            return problem.next("If no election follows, read the logs of the managers.", "journalctl -u osmia");
        }
        return problem.next(
                "Start managers until " + quorum + " of " + members.size()
                        + " reach each other. If they are permanently lost"
                        + " or have new addresses, stop this node and see what it would keep as the only manager.",
                "osmia cluster recover --dry-run");
    }

    /** Only that manager can report it: without its log it stores no condition, and the only manager has no leader then. */
    static Problem ofLog(String reason) {
        return Problem.critical(MANAGER_LOG_FAILED, "cluster", "", "managers",
                "This manager cannot write its Raft log: " + reason)
                .next("Free space on the disk of its state directory, or repair that disk. It reopens the log by itself.",
                        "df -h /var/lib/osmia");
    }

    /** A manager that has started without a leader may not know the host names: it has only applied its snapshot. */
    static String host(Membership.Member member, String address, View view) {
        return view.get(Table.NODES, member.nodeId()) instanceof Node node ? Texts.name(node) + " (" + address + ")"
                : address;
    }

    /** A node that the leader refuses is reported at once, while it still has time until it is DOWN (rule 8.9.4). */
    static Optional<Problem> ofVersion(Node node) {
        return FeatureLevel.refusal(node).filter(_ -> node.getStatus().getState() != NodeStatus.State.READY)
                .map(reason -> Problem
                        .critical(NODE_DOWN, "node", node.getId(), Texts.name(node),
                                "The leader rejects the node: " + reason + ".")
                        .next("Its tasks are replaced when it is DOWN. Install the right version there, or remove the node.",
                                "osmia node ls"));
    }

    static Optional<Problem> ofNode(NodeSummary node, boolean member) {
        String command = "osmia node inspect " + node.getId();
        if (node.getState() == NodeStatus.State.DOWN) {
            return Optional.of(Problem.critical(NODE_DOWN, "node", node.getId(), node.getHostname(),
                    "The node is down" + (node.getMessage().isEmpty() ? "." : ": " + node.getMessage()))
                    .next("Start the node again, or remove it if it is permanently gone.", command));
        }
        if (member && !node.getReachable()) {
            return Optional.of(Problem
                    .warning(MANAGER_UNREACHABLE, "node", node.getId(), node.getHostname(),
                            "The manager is unreachable.")
                    .next("Start the manager again, or check its connection to the other managers.", command));
        }
        return Optional.empty();
    }

    static Problem ofSilentNodes(int count) {
        return Problem
                .critical(NODES_SILENT, "cluster", "", "nodes",
                        "Many nodes stopped sending heartbeats at the same time. " + count
                                + " of them keep their tasks for now, and are declared DOWN a few at a time.")
                .next("Check the network and the load of the leader.", "osmia node ls");
    }

    /** A drained node may be without its engine on purpose, once its tasks have stopped. */
    static Optional<Problem> ofEngine(Node node, View view) {
        if (node.getStatus().getState() == NodeStatus.State.DOWN
                || (node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN
                        && view.find(Table.TASKS, By.node(node.getId())).stream()
                                .noneMatch(task -> !task.getServiceId().isEmpty() && Rejections.isOnNode(task)))) {
            return Optional.empty();
        }
        return ExecutorClaims.lostEngines(node.getDescription().getEngine()).entrySet().stream().findFirst()
                .map(engine -> Problem.critical(ENGINE_DOWN, "node", node.getId(), node.getDescription().getHostname(),
                        "The " + engine.getKey() + " engine is unavailable: " + engine.getValue())
                        .next("Start or restart it on that machine. If it was removed permanently, restart the node.",
                                "systemctl status " + engine.getKey()));
    }
}
