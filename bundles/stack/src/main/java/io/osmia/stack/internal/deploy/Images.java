package io.osmia.stack.internal.deploy;

import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.settings.VolumeWriters;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.LocalPlatforms;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Gives services the credentials for their images, and pins the images to digests. */
public final class Images {

    private static final int PARALLEL_REQUESTS = 8;

    private final OsmiaClient client;
    private final DeployOptions options;
    private final Findings findings;

    Images(OsmiaClient client, DeployOptions options, Findings findings) {
        this.client = client;
        this.options = options;
        this.findings = findings;
    }

    /** The questions for pushed versions that {@link #complete} may ask, and for which the leader asks no registry. */
    public static List<Runnable> reads(OsmiaClient client, List<ServiceSpec> services) {
        return services.stream().map(service -> service.getTask().getContainer().getImage()).distinct()
                .filter(name -> ImageReference.parse(name)
                        .filter(image -> !image.hasRegistry() && !image.isHostProcess()).isPresent())
                .limit(PARALLEL_REQUESTS)
                .<Runnable>map(name -> () -> resolve(client, ResolveImageRequest.newBuilder().setImage(name).build()))
                .toList();
    }

    /** @param stored the present spec for the name of a service; an empty one for a new service */
    void complete(List<ServiceSpec.Builder> services, Function<String, ServiceSpec> stored) {
        Map<ResolveImageRequest, List<TaskSpec.Builder>> wanted = new LinkedHashMap<>();
        for (ServiceSpec.Builder service : services) {
            prepare(service, stored.apply(service.getAnnotations().getName())).ifPresent(
                    request -> wanted.computeIfAbsent(request, _ -> new ArrayList<>()).add(service.getTaskBuilder()));
        }
        List<ResolveImageRequest> requests = List.copyOf(wanted.keySet());
        List<ResolveImageResponse> answers =
                requests.stream().gather(Gatherers.mapConcurrent(PARALLEL_REQUESTS,
                        (ResolveImageRequest request) -> resolve(client, request))).toList();
        wanted.forEach((request, tasks) -> tasks
                .forEach(task -> pin(task, request.getImage(), answers.get(requests.indexOf(request)))));
        LocalPlatforms.restrict(services.stream().map(ServiceSpec.Builder::getTaskBuilder).toList(), client,
                options.resolve() == DeployOptions.Resolve.ALWAYS
                        || options.resolve() == DeployOptions.Resolve.DEFAULT);
    }

    /** Takes over what the stored spec knows of the same image. Returns the question for the registry, if there is one. */
    private Optional<ResolveImageRequest> prepare(ServiceSpec.Builder service, ServiceSpec stored) {
        ContainerSpec.Builder container = service.getTaskBuilder().getContainerBuilder();
        ContainerSpec former = stored.getTask().getContainer();
        String written = AutomaticPatches.image(container.getImage(), stored);
        ImageReference image = ImageReference.parse(written).orElseThrow();
        credentials(image, former, options).ifPresent(container::setPullOptions);
        boolean same = (former.getImage() + "@").startsWith(written + "@")
                || PushedTag.isVersionOf(written, former.getImage());
        if (same) {
            container.setImage(former.getImage());
            service.getTaskBuilder().getPlacementBuilder()
                    .addAllPlatforms(stored.getTask().getPlacement().getPlatformsList());
        }
        // A newer image may convert the data for good, so a writer only gets it on request.
        boolean keepsVersion = same && former.getImage().contains("@")
                && !VolumeWriters.of(service.build(), List::of).names().isEmpty();
        boolean ask = options.resolve() == DeployOptions.Resolve.ALWAYS
                || (options.resolve() == DeployOptions.Resolve.DEFAULT && !keepsVersion)
                || (options.resolve() == DeployOptions.Resolve.CHANGED && !same);
        return ask && !image.isHostProcess()
                ? Optional.of(ResolveImageRequest.newBuilder().setImage(written)
                        .setRegistryAuth(container.getPullOptions().getRegistryAuth()).build())
                : Optional.empty();
    }

    /** Those of the command, or else the stored ones. The password of one registry must not be sent to another. */
    public static Optional<ContainerSpec.PullOptions> credentials(ImageReference image, ContainerSpec former,
            DeployOptions options) {
        Optional<String> given = image.hasRegistry() ? options.registryAuth().apply(image) : Optional.empty();
        if (given.isPresent()) {
            return Optional.of(ContainerSpec.PullOptions.newBuilder().setRegistryAuth(given.get()).build());
        }
        return ImageReference.parse(former.getImage())
                .filter(old -> former.hasPullOptions() && old.domain().equals(image.domain()))
                .map(_ -> former.getPullOptions());
    }

    public static ResolveImageResponse resolve(OsmiaClient client, ResolveImageRequest request) {
        // SwarmKit takes the image as it is written.
        return ExpectedStatus
                .emptyOn(() -> RegistriesGrpc.newBlockingStub(client.channel())
                        .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                        .resolveImage(request), Status.Code.UNIMPLEMENTED)
                .orElse(ResolveImageResponse.getDefaultInstance());
    }

    /** Without an answer a service keeps its digest, so that an outage of the registry replaces no task. */
    private void pin(TaskSpec.Builder task, String written, ResolveImageResponse answer) {
        if (!answer.getPushedImage().isEmpty()) {
            task.getContainerBuilder().setImage(answer.getPushedImage());
        } else if (!task.getContainer().getImage().contains("@")) {
            // Without a pushed version the name means what the nodes have now, as after a build through the Docker API.
            task.getContainerBuilder().setImage(written);
        }
        if (answer.getMissing()) {
            options.missing().accept(written);
        }
        if (!answer.getProblem().isEmpty()) {
            findings.warn("image " + written + " could not be resolved: " + answer.getProblem()
                    + (task.getContainer().getImage().contains("@") ? "; its digest stays as it is"
                            : "; nodes may run different versions of it"));
        }
        if (!answer.getDigest().isEmpty()) {
            task.getContainerBuilder().setImage(written.contains("@") ? written : written + "@" + answer.getDigest());
            task.getPlacementBuilder().clearPlatforms();
            answer.getPlatformsList().forEach(platform -> task.getPlacementBuilder().addPlatformsBuilder()
                    .setOs(platform.getOs()).setArchitecture(platform.getArchitecture()));
        }
    }
}
