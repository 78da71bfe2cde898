package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.model.ImageReference;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Places a new container by the images that the engines have. The scheduler does not know those, so the engines are asked,
 * and a rule becomes a constraint with the ids of nodes.
 */
final class ImagePlacement {

    /** More ids would make a constraint too long. */
    static final int MOST_NODES = 150;

    private final Request request;
    private final ClusterContainers containers;

    /** The user's rule for each constraint that was made of one. */
    private final Map<String, String> rules = new LinkedHashMap<>();

    ImagePlacement(Request request, ClusterContainers containers) {
        this.request = request;
        this.containers = containers;
    }

    void add(ClassicRules.ImageRule rule) throws IOException {
        Predicate<JsonElement> matches = ImageNames.pattern(rule.pattern());
        rules.put(constraint(rule.soft(), nodes("/images/json",
                reply -> reply.json().getAsJsonArray().asList().stream().anyMatch(matches) == rule.present())),
                rule.text());
    }

    /**
     * If the chosen node lacks the image, a node that has it is tried, as after a build. Otherwise the answer stays 404, and
     * the client pulls.
     */
    CreateContainerResponse create(CreateContainerRequest wanted) throws IOException {
        CreateContainerRequest.Builder ruled = wanted.toBuilder().addAllConstraints(rules.keySet());
        CreateContainerResponse first = send(ruled);
        String image = wanted.getRecord().getImage();
        if (first.getOutcome().getStatus() != 404 || ImageReference.parse(image).isEmpty()) {
            return first;
        }
        List<String> holders = nodes("/images/" + image + "/json", _ -> true);
        try {
            return holders.isEmpty() ? first : send(ruled.addConstraints(constraint(false, holders)));
        } catch (HttpException noneOfThemFits) {
            return first;
        }
    }

    private CreateContainerResponse send(CreateContainerRequest.Builder wanted) throws HttpException {
        try {
            return containers.call(leader -> leader.createContainer(wanted.build()));
        } catch (HttpException e) {
            String message = String.valueOf(e.getMessage());
            for (Map.Entry<String, String> rule : rules.entrySet()) {
                message = message.replaceAll(Pattern.quote(rule.getKey()) + ".*",
                        Matcher.quoteReplacement(rule.getValue() + " is not met"));
            }
            throw new HttpException(e.status(), message);
        }
    }

    private List<String> nodes(String path, Predicate<EngineReply> wanted) throws IOException {
        return NodeEngines.of(request.client()).ask(EngineCall.request("", "GET", path), EngineReplies.GRACE).stream()
                .filter(reply -> reply.isOk() && wanted.test(reply))
                .map(reply -> reply.node().getId())
                .limit(MOST_NODES)
                .toList();
    }

    static String constraint(boolean soft, List<String> nodeIds) {
        return "constraint:node.id==" + (soft ? "~" : "") + "/^(" + String.join("|", nodeIds) + ")$/";
    }
}
