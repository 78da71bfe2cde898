package io.osmia.docker.api.containers;

import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the replies of several engines into one outcome. */
final class EngineReplies {

    /** How long a read waits for the other nodes after the first answer. A node that has just failed is not DOWN yet. */
    static final Duration GRACE = Duration.ofSeconds(3);

    private EngineReplies() {}

    /** @throws HttpException if no node has an engine */
    static NodeEngines engines(Request request) throws HttpException {
        NodeEngines engines = NodeEngines.of(request.client());
        if (engines.nodes().isEmpty()) {
            throw new HttpException(503, "no node of this cluster has Docker or Podman; see 'osmia executor ls'");
        }
        return engines;
    }

    /**
     * The successful replies. Nodes that are unreachable or lack the object do not count.
     *
     * @throws HttpException if an engine has refused the request, or none has carried it out
     */
    static List<EngineReply> successes(List<EngineReply> replies) throws HttpException {
        List<EngineReply> refusals = replies.stream()
                .filter(reply -> !reply.isOk() && reply.status() != 404 && reply.status() != EngineReply.UNREACHABLE)
                .toList();
        if (!refusals.isEmpty()) {
            throw error(refusals);
        }
        List<EngineReply> done = replies.stream().filter(EngineReply::isOk).toList();
        if (done.isEmpty()) {
            throw replies.stream().filter(reply -> reply.status() == 404).findFirst()
                    .map(reply -> new HttpException(404, reply.message()))
                    .orElseGet(() -> error(replies));
        }
        return done;
    }

    /** An error that has each message once, after the names of its nodes. */
    static HttpException error(List<EngineReply> failures) {
        Map<String, String> nodes = failures.stream().collect(Collectors.groupingBy(EngineReply::message,
                LinkedHashMap::new, Collectors.mapping(EngineReply::nodeName, Collectors.joining(", "))));
        return new HttpException(failures.getFirst().status(), nodes.entrySet().stream()
                .map(failure -> failure.getValue() + ": " + failure.getKey())
                .collect(Collectors.joining("\n")));
    }
}
