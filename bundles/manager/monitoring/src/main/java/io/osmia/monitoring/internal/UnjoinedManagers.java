package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.roles.JoinAttempts;
import io.osmia.roles.Membership;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the nodes that should be managers, and stay outside the raft group (rule 8.4.10). Not thread-safe. */
final class UnjoinedManagers {

    /** Problem: a node has the role manager, but cannot join the Raft group. */
    private static final String MANAGER_NOT_IN_RAFT = "manager-not-in-raft";
    /** Polls are five seconds apart. Unlike the clock, they stop while the leader does not run. */
    private static final int POLLS_TO_JOIN = 6;

    /** By node id, the polls that have found it outside. */
    private Map<String, Integer> outside = new HashMap<>();

    /** Continues from the records of the former leader. */
    UnjoinedManagers(View view) {
        ProblemMessages.stored(view).values().stream().filter(problem -> problem.getCode().equals(MANAGER_NOT_IN_RAFT))
                .forEach(problem -> outside.put(problem.getId(), POLLS_TO_JOIN));
    }

    List<Problem> find(View view, List<Membership.Member> members, JoinAttempts attempts,
            Map<String, Membership.CatchUp> catchUps) {
        Map<String, Integer> polls = new HashMap<>();
        List<Problem> problems = new ArrayList<>();
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (node.getSpec().getDesiredRole() == NodeRole.MANAGER && runs(node, attempts)
                    && members.stream().noneMatch(member -> member.nodeId().equals(node.getId()))) {
                int before = outside.getOrDefault(node.getId(), 0);
                polls.put(node.getId(), before + 1);
                if (before >= POLLS_TO_JOIN) {
                    problems.add(
                            catchUps.get(node.getId()) instanceof Membership.CatchUp progress ? joining(node, progress)
                                    : problem(node, leader(view, members), attempts));
                }
            }
        }
        outside = polls;
        return problems;
    }

    /** A node is UNKNOWN before its first session, and after an election. */
    private boolean runs(Node node, JoinAttempts attempts) {
        return switch (node.getStatus().getState()) {
            case READY -> true;
            case DOWN -> false;
            default -> outside.containsKey(node.getId()) || attempts.lastOf(node.getId()).isPresent();
        };
    }

    private static String leader(View view, List<Membership.Member> members) {
        return members.stream().filter(Membership.Member::leader)
                .flatMap(member -> Stream.ofNullable(view.get(Table.NODES, member.nodeId())))
                .map(Texts::name).findFirst().orElse("");
    }

    private static Problem joining(Node node, Membership.CatchUp progress) {
        return Problem.warning(MANAGER_NOT_IN_RAFT, "node", node.getId(), Texts.name(node),
                Texts.name(node) + " is joining the Raft group, and has received " + progress.text() + ".")
                .next(SlowCatchUps.ADVICE, "osmia node doctor");
    }

    private static Problem problem(Node node, String leader, JoinAttempts attempts) {
        String cause = Texts.name(node) + " is not in the Raft group, and does not count for the quorum. ";
        if (!(attempts.lastOf(node.getId()).orElse(null) instanceof JoinAttempts.Attempt(var newcomer, var failure))) {
            return Problem.warning(MANAGER_NOT_IN_RAFT, "node", node.getId(), Texts.name(node),
                    cause + "It runs at " + node.getStatus().getAddr() + ", and has not asked the leader to add it.")
                    .next("Run this command on that machine to see why, or demote the node with 'osmia node demote'.",
                            "journalctl -u osmia");
        }
        return Problem.warning(MANAGER_NOT_IN_RAFT, "node", node.getId(), Texts.name(node),
                cause + "The leader " + leader + " has to reach it at " + newcomer.address() + " and, for Raft, at "
                        + newcomer.raftAddress() + "."
                        + (failure.isEmpty() ? "" : " Last error: " + failure))
                .next("Open these TCP ports between the managers, or correct --advertise-remote-api or --advertise-raft-api.",
                        "osmia node doctor");
    }
}
