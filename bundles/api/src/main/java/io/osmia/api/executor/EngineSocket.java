package io.osmia.api.executor;

import java.nio.file.Path;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Optional interface of an {@link Executor} whose engine speaks the Docker Engine API. The node passes requests for containers
 * and images on to the engine, when a task sends them to {@code /var/run/docker.sock}.
 */
@ConsumerType
public interface EngineSocket {

    /** The unix socket of the engine on this machine; empty if the engine is reached in another way. Must not block. */
    Optional<Path> engineSocket();
}
