package io.osmia.addon.images;

import io.grpc.StatusRuntimeException;
import io.osmia.api.notification.Problem;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One pass over the services: checks the tags that are due, takes a step in each update, and collects the problems. */
final class ImagePass {

    /** Problem: the tag of a service with {@code osmia.auto-update=notify} has a newer image. */
    private static final String IMAGE_OUTDATED = "image-outdated";

    /** Problem: the automatic update of an image was rolled back, or could not begin. */
    private static final String IMAGE_UPDATE_FAILED = "image-update-failed";

    /** Problem: a registry has failed three checks in a row, or a service with {@code osmia.auto-update} follows no tag. */
    private static final String IMAGE_UNCHECKED = "image-unchecked";

    /** How long an update holds back the other services of its stack. */
    private static final Duration TURN = Duration.ofMinutes(10);

    private final OsmiaClient client;
    private final List<Service> services;
    private final Map<String, String> cluster;
    private final Map<String, Attempt> attempts;
    private final List<Problem> problems = new ArrayList<>();

    ImagePass(OsmiaClient client) {
        this.client = client;
        this.services = client.services().list();
        this.cluster = client.clusters().list().getFirst().getSpec().getAnnotations().getLabelsMap();
        this.attempts = new HashMap<>(Attempt.byService(client));
    }

    List<Problem> run(TagChecks checks) {
        List<Service> watched = services.stream()
                .filter(service -> policy(service).action() != Policy.Action.OFF || attempt(service).isActive())
                .toList();
        TagChecks.Known known = checks.check(client, watched, services);
        Set<String> obsolete = new HashSet<>(attempts.keySet());
        services.stream().filter(service -> PinnedImage.of(service.getSpec()).isPresent())
                .forEach(service -> obsolete.remove(service.getId()));
        obsolete.forEach(Attempt.in(client)::remove);
        for (Service service : watched) {
            PinnedImage.of(service.getSpec()).ifPresentOrElse(image -> {
                update(service, image, known.of(image.tag()));
                report(service, image, known.of(image.tag()));
            }, () -> reportUnpinned(service));
        }
        return problems;
    }

    boolean isUpdating() {
        return attempts.values().stream().anyMatch(ImagePass::hasItsTurn);
    }

    private static boolean hasItsTurn(Attempt attempt) {
        return attempt.isActive() && Instant.ofEpochMilli(attempt.began()).plus(TURN).isAfter(Instant.now());
    }

    private void update(Service service, PinnedImage image, TagState tag) {
        Attempt before = attempt(service);
        Attempt after = before;
        ImageUpdate update = new ImageUpdate(client, service, image);
        try {
            if (before.isActive()) {
                after = update.advance(before, policy(service));
            } else if (tag.isOutdated(image.digest()) && isDue(service, tag)) {
                after = update.begin(before, tag.latest(), Instant.now());
            }
        } catch (StatusRuntimeException e) {
            // The next pass repeats the step. A stale version or a new leader needs no attention.
            if (ImageUpdate.isRefusal(e) || (before.isActive() && !hasItsTurn(before))) {
                problems.add(Problem.warning(IMAGE_UPDATE_FAILED, "service", service.getId(), name(service),
                        "Its automatic update cannot continue: " + e.getMessage())
                        .next("Look at its tasks, and update it by hand.", "osmia service ps " + name(service)));
            }
        }
        if (!after.equals(before)) {
            if (attempts.isEmpty()) {
                Attempt.in(client).register("automatic updates of images");
            }
            Attempt.in(client).put(service.getId(), after);
            attempts.put(service.getId(), after);
        }
    }

    /** A service gets one attempt in each window. */
    private boolean isDue(Service service, TagState tag) {
        Attempt last = attempt(service);
        return tag.failures() == 0 && !last.rejects(tag.latest())
                && policy(service).window(Instant.now()).filter(start -> start.toEpochMilli() > last.began())
                        .isPresent()
                && services.stream()
                        .noneMatch(other -> stack(other).equals(stack(service)) && hasItsTurn(attempt(other)));
    }

    private void report(Service service, PinnedImage image, TagState tag) {
        String name = name(service);
        if (tag.failures() == TagState.LASTING) {
            problems.add(Problem.warning(IMAGE_UNCHECKED, "service", service.getId(), name,
                    image.tag().name() + " cannot be checked for a newer image: " + tag.error())
                    .next("The service keeps running. Check the registry and its login.", "osmia image outdated"));
        }
        if (!tag.isOutdated(image.digest())) {
            return;
        }
        String command = name.equals("routes_proxy") ? "osmia route upgrade"
                : "osmia service update " + name + " --image " + image.tag().name();
        Optional<String> obstacle = attempt(service).obstacle(tag.latest());
        if (obstacle.isPresent()) {
            problems.add(Problem.warning(IMAGE_UPDATE_FAILED, "service", service.getId(), name,
                    "The newer image of " + image.tag().name() + " is " + obstacle.get())
                    .next("Remove the cause, or wait for the next image. This deploys it anyway.", command));
        } else if (policy(service).action() == Policy.Action.NOTIFY) {
            problems.add(Problem.warning(IMAGE_OUTDATED, "service", service.getId(), name, image.tag().name()
                    + " has a newer image. Age of the running one: " + tag.age(image.digest(), Instant.now()) + ".")
                    .next("This deploys it in a rolling update.", command));
        }
    }

    /** The cluster's label also reaches processes and local images, for which this is no fault. */
    private void reportUnpinned(Service service) {
        if (service.getSpec().getAnnotations().containsLabels(Policy.LABEL)) {
            String tag = service.getSpec().getTask().getContainer().getImage().replaceFirst("@.*", "");
            problems.add(Problem.warning(IMAGE_UNCHECKED, "service", service.getId(), name(service),
                    "Its image follows no tag: no registry has given it a digest, or its author has fixed one.")
                    .next("Deploy it by its tag alone, or remove the label " + Policy.LABEL + ".",
                            "osmia service update " + name(service) + " --image " + tag));
        }
    }

    private Policy policy(Service service) {
        return Policy.of(service.getSpec(), cluster);
    }

    private Attempt attempt(Service service) {
        return attempts.getOrDefault(service.getId(), Attempt.none(service.getId()));
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }

    private static String stack(Service service) {
        return service.getSpec().getAnnotations().getLabelsOrDefault("com.docker.stack.namespace", service.getId());
    }
}
