package io.osmia.listener.services;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.ImageCopy.Outcome;
import io.osmia.client.engine.ImageLoad;
import io.osmia.client.engine.ImageSurvey;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.osmia.SpreadImageRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies images from node to node, through the leader. A refusal is thrown with FAILED_PRECONDITION.
 *
 * @param engines those of all nodes
 * @param folder for temporary copies of archives
 */
record ImageRelay(NodeEngines engines, PushedImages records, Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(ImageRelay.class);

    private static final int MOST_SOURCES = 3;

    Map<Node, Outcome> spread(SpreadImageRequest request) throws IOException {
        ImageLoad load = new ImageLoad(request.getName(), request.getVersion(), folder);
        Set<String> wanted = Set.copyOf(request.getNodeIdsList());
        ImageSurvey survey = survey(load, node -> wanted.contains(node.getId()));
        records.put(load.name(), load.image(), survey.holders());
        Map<Node, Outcome> outcomes = survey.outcomes();
        if (!survey.lacking().isEmpty()) {
            outcomes.putAll(copy(load, survey.holders(), survey.lacking()));
        }
        if (request.getKeepVersion()) {
            keepVersion(load, engines.only(node -> survey.holders().contains(node) || survey.lacking().contains(node)));
        }
        return outcomes;
    }

    private void keepVersion(ImageLoad load, NodeEngines reached) throws IOException {
        // The longest tags leave no room for a version.
        Optional<ImageReference> tag = ImageReference.parse(PushedTag.of(load.name(), load.image().getContentDigest()));
        List<Node> holders = tag.isEmpty() ? List.of() : load.addTag(reached, tag.get());
        if (!holders.isEmpty()) {
            for (String outdated : records.keep(load.name(), load.image(), holders)) {
                reached.ask(EngineCall.request("", "DELETE", "/images/" + outdated));
            }
        }
    }

    /**
     * Brings a node up to date that has missed or lost the copy of a pushed image.
     *
     * @param begin tells the node that the task has to wait for a successful call
     */
    void fetch(String nodeId, String name, PushedImage pushed, Runnable begin) throws IOException {
        ImageLoad load = new ImageLoad(name, pushed.getVersion(), folder);
        ImageSurvey own = survey(load, node -> node.getId().equals(nodeId));
        boolean missed = !pushed.getNodeIdsList().contains(nodeId);
        boolean hasOther = !own.others().isEmpty();
        if (missed && !own.unreachable().isEmpty()) {
            begin.run(); // the node may have an outdated image, so the task has to wait
            throw Status.UNAVAILABLE.withDescription("the node's engine does not answer").asRuntimeException();
        }
        if (own.lacking().isEmpty() || (hasOther && !missed)) {
            if (missed && !own.holders().isEmpty()) {
                records.addNodes(name, load.image(), own.holders());
            }
            return;
        }
        ImageSurvey sources = survey(load, node -> pushed.getNodeIdsList().contains(node.getId()));
        if (!sources.holders().isEmpty()) {
            begin.run();
            Optional<String> failure = failureOfCopy(load, sources.holders(), own.lacking());
            if (failure.isEmpty()) {
                return;
            }
            if (hasOther || ImageReference.parse(name).filter(ImageReference::hasRegistry).isEmpty()) {
                throw refusal(failure.get());
            }
            LOG.info("{}; node {} tries its registry", failure.get(), nodeId);
        } else if (hasOther && sources.others().isEmpty() && !sources.unreachable().isEmpty()) {
            throw refusal("this node has missed the last push of image " + name
                    + ", and the nodes that have it are down; start one of them, or repeat 'osmia image push'");
        }
        // From now on the node uses what it has or pulls.
        records.addNodes(name, load.image(), own.lacking());
    }

    private Optional<String> failureOfCopy(ImageLoad load, List<Node> holders, List<Node> targets) {
        try {
            return copy(load, holders, targets).values().stream()
                    .filter(outcome -> outcome.result() != ImageCopy.Result.COPIED).findAny()
                    .map(outcome -> "image " + load.name() + " cannot be copied to node " + outcome.node() + ": "
                            + outcome.reason());
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private ImageSurvey survey(ImageLoad load, Predicate<Node> nodes) throws IOException {
        return ImageSurvey.of(engines.only(nodes), load.name(), load.image());
    }

    private Map<Node, Outcome> copy(ImageLoad load, List<Node> holders, List<Node> targets) throws IOException {
        NodeEngines lacking = engines.only(targets::contains);
        String failure = "no node has it";
        for (Node source : holders.stream().sorted(ImageCopy.SOURCE_ORDER).limit(MOST_SOURCES).toList()) {
            try {
                ImageCopy.Archive archive = ImageCopy.onNode(engines, source, load.name());
                Map<Node, Outcome> outcomes = source.getRole() == NodeRole.MANAGER ? load.fromTrusted(lacking, archive)
                        : load.fromUntrusted(lacking, archive);
                records.addNodes(load.name(), load.image(), outcomes.entrySet().stream()
                        .filter(entry -> entry.getValue().result() == ImageCopy.Result.COPIED)
                        .map(Map.Entry::getKey).toList());
                return outcomes;
            } catch (IOException e) {
                failure = "node " + NodeName.of(source) + ": " + e.getMessage();
            } catch (StatusRuntimeException e) {
                if (!RefusalCode.NODE_FAILED.is(e)) {
                    throw e;
                }
                failure = String.valueOf(e.getStatus().getDescription());
            }
        }
        throw new IOException("image " + load.name() + " cannot be copied from another node: " + failure
                + "; repeat 'osmia image push'");
    }

    private static StatusRuntimeException refusal(String text) {
        return Status.FAILED_PRECONDITION.withDescription(text).asRuntimeException();
    }
}
