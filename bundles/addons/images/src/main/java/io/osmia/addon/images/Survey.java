package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The services of the cluster at one time, with what decides about their images. */
record Survey(List<Service> services, Map<String, String> clusterLabels, NodePlatforms platforms,
        DependencyGraph dependencies, InstantSource clock) {
    static Survey of(OsmiaClient client, InstantSource clock) {
        List<Service> services = client.services().list();
        return new Survey(services, client.clusters().list().getFirst().getSpec().getAnnotations().getLabelsMap(),
                NodePlatforms.of(client.nodes().list()), new DependencyGraph(services), clock);
    }

    Instant now() {
        return clock.instant();
    }

    Policy policy(Service service) {
        return Policy.of(service.getSpec(), clusterLabels);
    }

    /** The services whose tags the controller checks. A job needs no label to move with a service that waits for it. */
    List<Service> watched() {
        return services.stream().flatMap(service -> switch (policy(service).action()) {
            case OFF -> Stream.<Service>empty();
            case NOTIFY -> Stream.of(service);
            case DEPLOY -> Stream.concat(Stream.of(service), dependencies.jobs(service).stream());
        }).distinct().toList();
    }

    /** The running digest, with the tag from which the service gets its next image. */
    Optional<PinnedImage> followed(Service service, TagChecks.Known known) {
        return PinnedImage.of(service.getSpec()).map(image -> {
            String patch = known.of(image.tag()).newer().patch();
            boolean moves = policy(service).tags() == Policy.Tags.PATCH && !patch.isEmpty();
            return moves ? new PinnedImage(image.tag().withVersion(patch), image.digest()) : image;
        });
    }

    Optional<NewImage> newImage(Service service, TagChecks.Known known) {
        return followed(service, known)
                .flatMap(image -> NewImage.of(image.tag(), known.of(image.tag()), image.digest(), platforms));
    }
}
