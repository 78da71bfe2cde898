package io.osmia.shell.internal.stack;

import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.ImageBuild;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags that say where the images of a deployment come from. */
final class ImageOptions {

    /** Compose's words for {@link DeployOptions.Resolve}. */
    private enum Pull {
        ALWAYS, MISSING, NEVER, POLICY
    }

    @Option(names = "--resolve-image", paramLabel = "always|changed|never", description = "When to query the registry for the digest of an image. Default: always, but changed for a service that writes data; in Compose mode as 'pull_policy' says, or else changed.")
    private DeployOptions.Resolve resolve = DeployOptions.Resolve.DEFAULT;

    @Option(names = "--pull", paramLabel = "always|missing|never", description = "Compose's name for --resolve-image.")
    private Pull pull = Pull.POLICY;

    @Option(names = "--with-registry-auth", description = "Store the credentials of 'docker login' or 'podman login' in the services, in place of those of 'osmia registry login'.")
    private boolean withAuth;

    @Option(names = "--build", description = "Build the images of services with 'build'. Default.")
    private boolean build;

    @Option(names = "--no-build", description = "Do not build images. A service with 'build' gets its 'image', or else keeps its current image.")
    private boolean noBuild;

    boolean builds(NodeConnection session) {
        if (build && noBuild) {
            throw Failure.usage("give either --build or --no-build");
        }
        return !noBuild && !session.isInNode();
    }

    DeployOptions options(NodeConnection session, boolean prune, Map<ImageBuild, BuiltImage> built) {
        DeployOptions.Resolve when = switch (pull) {
            case ALWAYS -> DeployOptions.Resolve.ALWAYS;
            case MISSING -> DeployOptions.Resolve.CHANGED;
            case NEVER -> DeployOptions.Resolve.NEVER;
            case POLICY -> resolve;
        };
        return new DeployOptions(prune, when, image -> withAuth ? credentials(session, image) : Optional.empty(),
                session.missingImages()::add, built);
    }

    static Optional<String> credentials(NodeConnection session, ImageReference image) {
        return new StoredCredentials(session.surroundings().environment()).find(image.domain(), image.path())
                .map(auth -> auth.encode(image.domain()));
    }
}
