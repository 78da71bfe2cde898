package io.osmia.executor.docker.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.engine.ContainerEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The objects that all controllers of one executor share.
 *
 * @param engine the engine
 * @param containers its containers
 * @param images its images
 * @param watch monitors whether the engine is available
 * @param containerEvents events of the containers
 * @param tracker known states of the containers
 * @param files secrets and configs of the tasks
 */
record DockerParts(
        Engine engine,
        Containers containers,
        Images images,
        DockerWatch watch,
        ContainerEvents containerEvents,
        ContainerTracker tracker,
        MountedFiles files) {

    private static final Duration GLANCE = Duration.ofMillis(80);

    /** Writes the secrets and configs of the task that do not exist yet. */
    void writeFiles(ExecutorTask task) throws ExecutorException, InterruptedException {
        files.write(watch.facts().files().withOwners(task));
    }

    /** Adapts the request's mounts of the files that the node writes for the task. */
    void adaptFileMounts(ContainerRequest request, ExecutorTask task) throws ExecutorException, InterruptedException {
        List<String> sources = new ArrayList<>(files.mounts(task).stream().map(Mount::source).toList());
        if (!task.network().isNone()) {
            sources.add(task.network().resolvConf());
        }
        watch.facts().files().adapt(request.body(), sources);
    }

    /** Asks the engine, and caches its answer. */
    Optional<Container> inspect(String container) throws EngineException, InterruptedException {
        long asked = tracker.now();
        Optional<Container> found = containers.inspect(container);
        found.ifPresent(seen -> tracker.of(container).know(seen, asked));
        return found;
    }

    /** Asks the engine only if the container has had an event since its last answer, or if events do not arrive. */
    Optional<Container> current(String container) throws EngineException, InterruptedException {
        Optional<Container> cached = tracker.current(container);
        return cached.isPresent() && watch.state().available() ? cached : inspect(container);
    }

    /**
     * Refreshes the cached state of a container, for callers that must not block for long. If the engine answers too
     * late, the old state remains.
     */
    void glance(String container) {
        Thread look = Thread.ofVirtual().name("docker-glance").start(() -> {
            try {
                inspect(container);
            } catch (EngineException e) {
                // The old state remains.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            if (!look.join(GLANCE)) {
                look.interrupt();
            }
        } catch (InterruptedException e) {
            look.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
