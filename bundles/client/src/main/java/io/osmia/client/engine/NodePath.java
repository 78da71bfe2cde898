package io.osmia.client.engine;

import io.osmia.wire.engine.PathState;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A path on all nodes with an engine.
 *
 * @param states those of the nodes that have answered
 * @param silent the other nodes
 */
public record NodePath(Map<Node, PathState> states, List<Node> silent) {

    /** Needs an operator. */
    public static NodePath ask(NodeEngines engines, String path) throws IOException {
        Map<Node, PathState> states = new LinkedHashMap<>();
        List<Node> silent = new ArrayList<>();
        for (EngineReply reply : engines
                .ask(EngineCall.request("", "GET", "/paths").addQuery(EngineCall.pair("path", path)))) {
            if (reply.isOk()) {
                states.put(reply.node(), PathState.parse(reply.body()));
            } else {
                silent.add(reply.node());
            }
        }
        return new NodePath(states, silent);
    }

    public List<Node> where(Predicate<PathState> wanted) {
        return states.entrySet().stream().filter(entry -> wanted.test(entry.getValue())).map(Map.Entry::getKey)
                .toList();
    }

    /** The nodes with content there, or else those with an empty folder. */
    public List<Node> holders() {
        List<Node> filled = where(PathState::hasContent);
        return filled.isEmpty() ? where(state -> state.kind() == PathState.Kind.EMPTY_FOLDER) : filled;
    }
}
