package io.osmia.shell.internal.stack;

import com.google.gson.JsonElement;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.stack.Stack;
import io.osmia.stack.model.DeployOptions;
import io.osmia.wire.osmia.ResolveImageRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Pushes the images of a Compose project that only the user's engine has, since Compose would run them. */
record UserImages(StackRun steps, ImageBuilds builds) {

    /** Returns whether there was such an image. */
    boolean push(Stack stack, DeployOptions options) {
        Set<String> deployed = steps.services().stream()
                .map(service -> service.getSpec().getTask().getContainer().getImage())
                .map(image -> ImageReference.localName(PushedTag.name(image.replaceFirst("@.*", ""))))
                .collect(Collectors.toSet());
        boolean pushed = false;
        for (String image : stack.pulledImages()) {
            if (!image.contains("@") && !deployed.contains(ImageReference.localName(image))) {
                String name = ImageReference.withTag(image);
                Optional<JsonElement> inspection = builds.find(name);
                if (inspection.isPresent() && allNodesLack(name) && !isPublished(name, options)) {
                    builds.push(name, inspection.get());
                    pushed = true;
                }
            }
        }
        return pushed;
    }

    private boolean allNodesLack(String name) {
        try {
            List<EngineReply> replies = NodeEngines.of(steps.session().client())
                    .ask(EngineCall.request("", "GET", "/images/" + name + "/json"));
            return !replies.isEmpty() && replies.stream().noneMatch(EngineReply::isOk);
        } catch (IOException | StatusRuntimeException unknown) {
            return false; // a deployer may neither ask engines nor copy images
        }
    }

    /** A cluster that looks up no digests leaves the pulls to its nodes. */
    private boolean isPublished(String name, DeployOptions options) {
        String auth = ImageReference.parse(name).flatMap(options.registryAuth()).orElse("");
        return steps.session().registries()
                .resolveImage(ResolveImageRequest.newBuilder().setImage(name)
                        .setRegistryAuth(auth).setDigestOnly(true).build())
                .getProblem().isEmpty();
    }
}
