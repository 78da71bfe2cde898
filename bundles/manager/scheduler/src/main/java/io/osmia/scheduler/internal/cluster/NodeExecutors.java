package io.osmia.scheduler.internal.cluster;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.SortedMap;

/**
 * The executors of a node.
 *
 * @param claims the tasks that each executor says it can run
 * @param off why executors take no work, by kind
 */
public record NodeExecutors(List<ExecutorClaims> claims, SortedMap<String, String> off) {

    public NodeExecutors {
        claims = List.copyOf(claims);
    }

    static NodeExecutors of(Node node) {
        EngineDescription engine = node.getDescription().getEngine();
        return new NodeExecutors(ExecutorClaims.of(engine), ExecutorClaims.off(engine));
    }

    /** Whether the executor that the node would run it with takes work now. */
    public boolean take(ExecutorNeed need) {
        return need.choose(claims).filter(ExecutorClaims::available).isPresent();
    }
}
