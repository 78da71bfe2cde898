package io.osmia.stack.model;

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
 * @param built the image for each of {@code Stack.builds} that was made
 * @param running the services that run under Compose, by their keys in the files
 * @param takeOver whether this folder may replace the project of another folder that has the same name
 */
public record DeployOptions(boolean prune, Resolve resolve, Function<ImageReference, Optional<String>> registryAuth,
        Consumer<String> missing, Map<ImageBuild, BuiltImage> built, Map<String, RunningService> running,
        boolean takeOver) {

    public DeployOptions(boolean prune, Resolve resolve, Function<ImageReference, Optional<String>> registryAuth,
            Consumer<String> missing, Map<ImageBuild, BuiltImage> built) {
        this(prune, resolve, registryAuth, missing, built, Map.of(), false);
    }

    public DeployOptions(boolean prune, Resolve resolve, Function<ImageReference, Optional<String>> registryAuth) {
        this(prune, resolve, registryAuth, _ -> {}, Map.of());
    }

    public DeployOptions withRunning(Map<String, RunningService> services) {
        return new DeployOptions(prune, resolve, registryAuth, missing, built, services, takeOver);
    }

    public DeployOptions withTakeOver(boolean allowed) {
        return new DeployOptions(prune, resolve, registryAuth, missing, built, running, allowed);
    }

    /** When the registry is asked for the digest of an image. */
    public enum Resolve {
        ALWAYS,
        /** For a new service, and if the file names another image than before. */
        CHANGED,
        NEVER,
        /** In Compose mode as {@code pull_policy} says, or else {@link #CHANGED}; otherwise {@link #ALWAYS}, except for writers of data. */
        DEFAULT
    }
}
