package io.osmia.shell.internal.service.flags;

import io.grpc.Status;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.stack.model.LocalPlatforms;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The credentials for the image of a service, and its digest (rule 10.3.5). */
@Heading("Image")
public final class ImageFlags {

    @Option(names = "--with-registry-auth", description = "Store the credentials of 'docker login' or 'podman login' in the service, in place of those of 'osmia registry login'.")
    private boolean withAuth;

    @Option(names = "--without-registry-auth", description = "Remove the stored registry credentials from the service.")
    private boolean withoutAuth;

    @Option(names = "--no-resolve-image", description = "Do not query the registry for the digest and the platforms of the image.")
    private boolean noResolve;

    /**
     * Call it after the other flags have been merged.
     *
     * @param formerImage image of the service before the command; empty for a new service
     * @param imageGiven whether the command names an image
     */
    public void mergeInto(ServiceSpec.Builder service, String formerImage, boolean imageGiven, NodeConnection session) {
        if (withAuth && withoutAuth) {
            throw Failure.usage("give either --with-registry-auth or --without-registry-auth");
        }
        // The manager refuses an invalid reference.
        Optional<ImageReference> parsed = ImageReference.parse(service.getTask().getContainer().getImage());
        if (parsed.isEmpty()) {
            return;
        }
        ImageReference image = parsed.get();
        Optional<ImageReference> former = ImageReference.parse(formerImage);
        TaskSpec.Builder task = service.getTaskBuilder();
        // The password of one registry must not be sent to another.
        if (withoutAuth
                || former.filter(old -> !old.domain().equals(image.domain()) || !image.hasRegistry()).isPresent()) {
            removeCredentials(task.getContainerBuilder());
        }
        if (withAuth && image.hasRegistry()) {
            addCredentials(task.getContainerBuilder(), image, session);
        }
        // The platforms were resolved with the former digest, and do not apply to the new image.
        if (task.hasPlacement() && former.filter(old -> !old.digest().isEmpty() && !old.equals(image)).isPresent()) {
            task.getPlacementBuilder().clearPlatforms();
        }
        if (imageGiven && !noResolve && !image.isHostProcess()) {
            pin(task, image, session);
        }
        if (imageGiven) {
            LocalPlatforms.restrict(List.of(task), session.client(), !noResolve);
        }
    }

    private static void removeCredentials(ContainerSpec.Builder container) {
        if (!RegistryAuth.isAbsent(container.getPullOptions().getRegistryAuth())) {
            container.clearPullOptions();
        }
    }

    private static void addCredentials(ContainerSpec.Builder container, ImageReference image, NodeConnection session) {
        new StoredCredentials(session.surroundings().environment()).find(image.domain(), image.path()).ifPresentOrElse(
                auth -> container.getPullOptionsBuilder().setRegistryAuth(auth.encode(image.domain())),
                () -> Warning.print(session,
                        "--with-registry-auth: Docker and Podman have no credentials for " + image.domain()
                                + " here; use 'docker login', 'podman login' or 'osmia registry login'"));
    }

    private static void pin(TaskSpec.Builder task, ImageReference image, NodeConnection session) {
        String written = task.getContainer().getImage();
        ResolveImageResponse resolved = resolve(task.getContainer(), session);
        if (!resolved.getPushedImage().isEmpty()) {
            task.getContainerBuilder().setImage(resolved.getPushedImage());
        }
        if (resolved.getMissing()) {
            session.missingImages().add(written);
        }
        if (!resolved.getProblem().isEmpty()) {
            Warning.print(session, "image " + written + " could not be resolved: " + resolved.getProblem()
                    + (image.digest().isEmpty()
                            ? "; each node pulls it by its tag or uses a local image, so nodes may run different versions"
                            : ""));
        }
        if (!resolved.getDigest().isEmpty() && image.digest().isEmpty()) {
            task.getContainerBuilder()
                    .setImage(written + (image.tag().isEmpty() ? ":latest@" : "@") + resolved.getDigest());
        }
        if (resolved.getPlatformsCount() > 0) {
            task.getPlacementBuilder().clearPlatforms();
            resolved.getPlatformsList().forEach(platform -> task.getPlacementBuilder()
                    .addPlatformsBuilder()
                    .setOs(platform.getOs())
                    .setArchitecture(platform.getArchitecture()));
        }
    }

    private static ResolveImageResponse resolve(ContainerSpec container, NodeConnection session) {
        // SwarmKit takes the image as it is written.
        return ExpectedStatus.emptyOn(() -> session.registries().resolveImage(ResolveImageRequest.newBuilder()
                .setImage(container.getImage())
                .setRegistryAuth(container.getPullOptions().getRegistryAuth())
                .build()), Status.Code.UNIMPLEMENTED)
                .orElse(ResolveImageResponse.getDefaultInstance());
    }
}
