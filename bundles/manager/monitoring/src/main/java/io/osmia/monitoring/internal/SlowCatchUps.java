package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.roles.Membership;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the members that have been receiving a snapshot for half a minute (rule 8.4.11). Not thread-safe. */
final class SlowCatchUps {

    static final String ADVICE = "Wait for the transfer. If it is too slow, check the link to the leader.";

    /** Problem: a manager that was down is still receiving the leader's snapshot. */
    private static final String MANAGER_CATCHING_UP = "manager-catching-up";

    /** Polls are five seconds apart. */
    private static final int QUIET_POLLS = 6;

    /** By node id, the polls in a row that have found a transfer. */
    private final Map<String, Integer> polls = new HashMap<>();

    List<Problem> find(View view, List<Membership.Member> members, Map<String, Membership.CatchUp> catchUps) {
        polls.keySet().retainAll(catchUps.keySet());
        catchUps.keySet().forEach(id -> polls.merge(id, 1, Integer::sum));
        List<Problem> problems = new ArrayList<>();
        for (Membership.Member member : members) {
            Membership.CatchUp progress = catchUps.get(member.nodeId());
            Node node = view.get(Table.NODES, member.nodeId());
            if (progress != null && node != null && polls.getOrDefault(node.getId(), 0) > QUIET_POLLS) {
                problems.add(Problem.warning(MANAGER_CATCHING_UP, "node", node.getId(), Texts.name(node),
                        "The manager is still catching up with the leader. It has received " + progress.text() + ".")
                        .next(ADVICE, "osmia node doctor"));
            }
        }
        return problems;
    }
}
