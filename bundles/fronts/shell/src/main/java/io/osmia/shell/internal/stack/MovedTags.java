package io.osmia.shell.internal.stack;

import io.osmia.model.ImageReference;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.DeployOptions;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tells the user of {@code stack up} that a service keeps an image whose tag has moved. The registries are asked while the command
 * does its work, and an answer that is late or a failure is dropped.
 */
final class MovedTags {

    /** The time limit for all registry lookups together. */
    private static final Duration TIMEOUT = Duration.ofMillis(1_500);

    /** The most tags that are looked up. A manager limits the open calls of a client, and the deployment needs some too. */
    private static final int MOST_QUESTIONS = 64;

    private final StackRun steps;
    /** By the name of a service, its image with the digest. */
    private final Map<String, String> images = new TreeMap<>();
    /** The registries' answers, by the image as the files name it. */
    private final Map<String, Future<ResolveImageResponse>> answers = new TreeMap<>();

    MovedTags(StackRun steps) {
        this.steps = steps;
    }

    /** Begins to look up the stack's tags, and does not wait for the registries. */
    void ask(Stack stack, DeployOptions options) {
        if (options.resolve() == DeployOptions.Resolve.ALWAYS || options.resolve() == DeployOptions.Resolve.NEVER
                || stack.services().stream().noneMatch(MovedTags::keepsItsVersion)) {
            return;
        }
        Map<String, String> storedAuth = new HashMap<>();
        for (Service service : steps.services()) {
            ContainerSpec container = service.getSpec().getTask().getContainer();
            images.put(StackPart.name(service), container.getImage());
            storedAuth.put(container.getImage().replaceFirst("@.*", ""), container.getPullOptions().getRegistryAuth());
        }
        images.keySet().retainAll(stack.services().stream().map(spec -> spec.getAnnotations().getName()).toList());
        RegistriesGrpc.RegistriesFutureStub registries =
                RegistriesGrpc.newFutureStub(steps.session().client().channel()).withDeadlineAfter(TIMEOUT);
        for (String tag : stack.pulledImages()) {
            if (!tag.contains("@") && answers.size() < MOST_QUESTIONS) {
                String auth = ImageReference.parse(tag).flatMap(options.registryAuth())
                        .orElse(storedAuth.getOrDefault(tag, ""));
                answers.put(tag, registries.resolveImage(ResolveImageRequest.newBuilder().setImage(tag)
                        .setRegistryAuth(auth).setDigestOnly(true).build()));
            }
        }
    }

    /** Compares the answers with the images that the services have after these changes. */
    void report(StackChanges changes) {
        changes.changes().stream().filter(change -> change.kind().equals("service"))
                .forEach(change -> images.put(change.name(), change.spec().getTask().getContainer().getImage()));
        answers.forEach((tag, answer) -> digest(answer).ifPresent(digest -> warnIfKept(tag, digest)));
    }

    private static boolean keepsItsVersion(ServiceSpec service) {
        return ServiceSettings.COMPOSE.isSet(service) || !VolumeWriters.of(service, List::of).names().isEmpty();
    }

    private void warnIfKept(String tag, String digest) {
        List<String> services = new ArrayList<>();
        images.forEach((service, image) -> {
            if (image.startsWith(tag + "@") && !image.endsWith(digest)) {
                services.add(service);
            }
        });
        if (!services.isEmpty()) {
            steps.warn("the tag " + tag + " has a newer image, but the image of " + String.join(", ", services)
                    + " stays as it is; deploy the new one with --pull always");
        }
    }

    private static Optional<String> digest(Future<ResolveImageResponse> answer) {
        try {
            return Optional.of(answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).getDigest())
                    .filter(digest -> !digest.isEmpty());
        } catch (ExecutionException | TimeoutException unanswered) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
