package io.osmia.stack;

import io.osmia.model.ImageReference;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Settings of a deployment.
 *
 * @param prune whether services of the stack that the files do not have are removed
 * @param registryAuth the credentials to store in a service for its image, as pull options have them; without any, it keeps its own
 * @param missing gets each image that its registry does not have
 * @param built the image for each of {@link Stack#builds} that was made
 */
public record DeployOptions(boolean prune, Resolve resolve, Function<ImageReference, Optional<String>> registryAuth,
        Consumer<String> missing, Map<ImageBuild, String> built) {

    public DeployOptions(boolean prune, Resolve resolve, Function<ImageReference, Optional<String>> registryAuth) {
        this(prune, resolve, registryAuth, _ -> {}, Map.of());
    }

    /** When the registry is asked for the digest of an image. */
    public enum Resolve {
        ALWAYS,
        /** For a new service, and if the file names another image than before. */
        CHANGED,
        NEVER
    }
}
