package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds nodes that fail again and again, each time too briefly for an alert. Not thread-safe. */
public final class FlappingNodes {

    /** Problem: a critical problem of a node has appeared and cleared three times within half an hour. */
    private static final String NODE_FLAPPING = "node-flapping";

    private static final Recurrence FLAPPING = new Recurrence(3, Duration.ofMinutes(30), Duration.ofMinutes(5));

    /** By the key of the problem, the latest first. */
    private final Map<String, List<Concern>> outages = new TreeMap<>();

    /** Continues from the records of former leaders. */
    public FlappingNodes(View view) {
        EndedProblems.all(view).reversed().forEach(this::ended);
    }

    public void ended(Concern problem) {
        if (problem.getKind().equals("node") && problem.getSeverity() == Concern.Severity.CRITICAL) {
            outages.merge(problem.getKey(), List.of(problem),
                    (former, last) -> Stream.concat(last.stream(), former.stream()).limit(FLAPPING.count()).toList());
        }
    }

    public List<Problem> find(View view, Instant now) {
        outages.values().removeIf(last -> view.get(Table.NODES, last.getFirst().getId()) == null);
        return outages.values().stream()
                .filter(last -> FLAPPING.lasts(last.stream().map(one -> Times.of(one.getEnded())),
                        now))
                .map(List::getFirst)
                .map(last -> Problem.warning(NODE_FLAPPING, "node", last.getId(), last.getName(),
                        "The node is flapping: it keeps failing and recovering. Last time: " + last.getReason())
                        .next("Check the node's load and network, or drain it.", "osmia problem ls --ended"))
                .toList();
    }
}
