package io.osmia.dispatcher.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that have fallen silent together, and become DOWN only a few at a time (rule 6.5.5). The leader or its network is the
 * likely cause, and the remaining nodes could not take all their tasks.
 */
final class SilentMajority {

    /** In a smaller cluster, a few broken machines are already a majority. */
    static final int SMALLEST_CLUSTER = 10;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final int STEPS = 20;

    private final Set<String> nodes = new LinkedHashSet<>();
    private final Set<String> returned = new HashSet<>();
    private Instant nextStep = Instant.MAX;
    private int perStep;

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    void add(String nodeId, int clusterSize, Instant now) {
        if (nodes.isEmpty()) {
            nextStep = now.plus(FIRST_PAUSE);
            returned.clear();
            perStep = Math.ceilDiv(clusterSize, STEPS);
        }
        nodes.add(nodeId);
    }

    boolean contains(String nodeId) {
        return nodes.contains(nodeId);
    }

    void remove(String nodeId) {
        nodes.remove(nodeId);
    }

    /** If one of them returns, the others may be about to. Each postpones the next step only once. */
    void heard(String nodeId, Instant now) {
        if (nodes.remove(nodeId) && returned.add(nodeId)) {
            nextStep = now.plus(FIRST_PAUSE);
        }
    }

    /** Removes and returns the nodes that are DOWN now. */
    List<String> takeDue(Instant now) {
        if (now.isBefore(nextStep)) {
            return List.of();
        }
        nextStep = now.plus(PAUSE);
        List<String> due = nodes.stream().limit(perStep).toList();
        due.forEach(nodes::remove);
        return due;
    }

    @Nullable
    Instant next() {
        return nodes.isEmpty() ? null : nextStep;
    }
}
