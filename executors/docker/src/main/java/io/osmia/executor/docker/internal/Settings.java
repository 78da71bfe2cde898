package io.osmia.executor.docker.internal;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Address and timeouts of the engine.
 *
 * @param enabled whether this node runs containers at all
 * @param host {@code unix:///path} or {@code tcp://host:port}
 * @param certificates folder with ca.pem, cert.pem and key.pem, for TLS
 * @param call timeout of calls that the engine answers from memory
 * @param work timeout of calls that create, start or remove a container
 * @param pullSilence time without progress after which a pull is given up
 * @param pull when images are pulled
 * @param parallel how many containers are created or started at the same time
 */
record Settings(
        boolean enabled,
        URI host,
        Optional<Path> certificates,
        Duration call,
        Duration work,
        Duration pullSilence,
        PullPolicy pull,
        int parallel) {

    /** When images are pulled. */
    enum PullPolicy {
        /** Pulls before each container is created, unless the reference has a digest and the image exists locally. */
        ALWAYS,
        /** Pulls only when the image does not exist locally. */
        MISSING,
        /** Never pulls. */
        NEVER;

        static PullPolicy named(String word) {
            for (PullPolicy policy : values()) {
                if (policy.name().equalsIgnoreCase(word)) {
                    return policy;
                }
            }
            throw new IllegalArgumentException("pull '" + word + "' is not one of always, missing, never");
        }
    }

    boolean unix() {
        return "unix".equals(host.getScheme());
    }
}
