package io.osmia.control.internal.machines;

import io.osmia.control.Refusal;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.model.RegistryAuth;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.StackHistory;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.CheckImagesRequest;
import io.osmia.wire.osmia.PulledImage;
import io.osmia.wire.osmia.PulledImages;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Decides for one request which images a node has to keep for the cluster's sake. */
final class ImageNeeds {

    private static final int MOST_IMAGES = 16;
    private static final int MOST_DIGESTS = 4;

    private final View view;
    private final Function<ResolveImageRequest, ResolveImageResponse> registry;

    /** Reasons by the local name of an image. They name no service, because workers read them. */
    private final Map<String, String> needed = new HashMap<>();

    /** The credentials of services, by repository. */
    private final Map<String, String> credentials = new HashMap<>();

    ImageNeeds(View view, Function<ResolveImageRequest, ResolveImageResponse> registry) {
        this.view = view;
        this.registry = registry;
    }

    PulledImages check(CheckImagesRequest request) {
        Refusal.raise(
                Refusal.when(request.getImagesCount() > MOST_IMAGES, "ask for at most " + MOST_IMAGES + " images"));
        List<Service> services = view.find(Table.SERVICES, By.ALL);
        services.forEach(service -> need(service.getSpec(), "a service needs it"));
        services.forEach(service -> need(service.getPreviousSpec(), "a rollback needs it"));
        needHistory(services, request.getUrgent(), _ -> true);
        if (request.getUrgent()) { // no registry has these
            needHistory(services, false, spec -> PushedTag.is(spec.getTask().getContainer().getImage()));
        }
        return PulledImages.newBuilder().addAllImages(request.getImagesList().stream()
                .gather(Gatherers.mapConcurrent(MOST_IMAGES, image -> image.toBuilder().setKept(reason(image)).build()))
                .toList()).build();
    }

    private void needHistory(List<Service> services, boolean onlyLast, Predicate<ServiceSpec> counts) {
        StackHistory.removedServices(view, onlyLast).filter(counts)
                .forEach(spec -> need(spec, "a rollback of a stack needs it"));
        // Scaling replaces the previous spec, but a stack still rolls back to the revision before the present one.
        services.stream().flatMap(service -> SpecHistory.of(view, service).reversed().stream()
                .limit(onlyLast ? 2 : Long.MAX_VALUE))
                .map(ServiceRevision::getSpec).filter(counts)
                .forEach(spec -> need(spec, "an older revision of a service uses it"));
    }

    private void need(ServiceSpec spec, String reason) {
        ContainerSpec container = spec.getTask().getContainer();
        needed.putIfAbsent(ImageReference.localName(container.getImage()), reason);
        String auth = container.getPullOptions().getRegistryAuth();
        if (!RegistryAuth.isAbsent(auth)) {
            ImageReference.parse(container.getImage())
                    .ifPresent(image -> credentials.putIfAbsent(image.repository(), auth));
        }
    }

    private String reason(PulledImage image) {
        return Stream
                .concat(image.getNamesList().stream(), Stream.of(ImageReference.localName("sha256:" + image.getId())))
                .flatMap(name -> Stream.ofNullable(needed.get(name))).findFirst()
                .orElseGet(() -> reasonWhenUnused(image));
    }

    private String reasonWhenUnused(PulledImage image) {
        List<String> pushed = image.getNamesList().stream().filter(PushedTag::is).toList();
        if (!pushed.isEmpty()) {
            return pushed.stream().allMatch(this::isOutdated) ? ""
                    : "it is one of the last " + PushedTag.LAST_VERSIONS + " that were pushed to its repository";
        }
        return isSupplied(image) ? "" : "the leader cannot confirm that a registry has it";
    }

    /** Whether enough other versions were pushed to its repository later, under any tags. */
    private boolean isOutdated(String pushedTag) {
        String repository = pushedTag.substring(0, pushedTag.lastIndexOf(':') + 1);
        List<String> last =
                RecordKind.PUSHED_IMAGES.newestFirst(view).stream().filter(name -> name.startsWith(repository))
                        .map(name -> PushedTag
                                .version(RecordKind.PUSHED_IMAGES.get(view, name).getVersion().getContentDigest()))
                        .distinct().limit(PushedTag.LAST_VERSIONS).toList();
        return last.size() == PushedTag.LAST_VERSIONS && last.stream().noneMatch(pushedTag::endsWith);
    }

    private boolean isSupplied(PulledImage image) {
        return image.getNamesList().stream().flatMap(name -> ImageReference.parse(name).stream())
                .filter(name -> !name.digest().isEmpty())
                .limit(MOST_DIGESTS)
                .anyMatch(name -> registry.apply(ResolveImageRequest.newBuilder().setImage(name.toString())
                        .setRegistryAuth(credentials.getOrDefault(name.repository(), "")).build()).getDigest()
                        .equals(name.digest()));
    }
}
