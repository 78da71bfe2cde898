package com.example;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;

/** Prefers the node with most free memory, unless the service keeps failing there. */
public final class Roomiest implements SchedulingStrategy {

    private static final int TOO_MANY_FAILURES = 5;

    @Override
    public String name() {
        return "roomiest";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparing((Candidate node) -> node.recentFailures() >= TOO_MANY_FAILURES)
                .thenComparing(node -> node.available().memoryBytes(), Comparator.reverseOrder())
                .thenComparing(Candidate::activeTasks);
    }
}
