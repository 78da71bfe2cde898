package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.executor.docker.internal.Settings.PullPolicy;
import io.osmia.executor.shared.engine.Pulls;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Pulls images as the settings ask, and finds their volumes. */
final class Images {

    /** How long the result of a pull is reused, after a success and after a permanent failure. */
    private static final Duration FRESH = Duration.ofSeconds(10);
    private static final Duration FAILED = Duration.ofSeconds(2);

    private final Engine engine;
    private final Pulls pulls;
    private final TaskVolumes volumes;

    Images(Engine engine) {
        this.engine = engine;
        this.volumes = new TaskVolumes(engine);
        this.pulls = new Pulls(this::request, engine.settings().pullSilence(), FRESH,
                failure -> failure.temporary() ? Duration.ZERO : FAILED);
    }

    /**
     * @param task with the volumes of the image
     * @param notPulled why the pull has failed; an existing image is then used (rule 6.15.5)
     */
    record Provided(ExecutorTask task, Optional<Pulls.Failure> notPulled) {}

    Provided provide(ExecutorTask task, String image) throws ExecutorException, InterruptedException {
        PullPolicy policy = engine.settings().pull();
        Optional<JsonNode> local =
                policy == PullPolicy.MISSING || image.contains("@") ? inspect(image) : Optional.empty();
        Optional<Pulls.Failure> notPulled = Optional.empty();
        if (local.isEmpty()) {
            notPulled = pull(image, task.workload().registryAuth());
            local = inspect(image);
        }
        return new Provided(local.isEmpty() ? task : volumes.complete(task, local.get()), notPulled);
    }

    private Optional<JsonNode> inspect(String image) throws EngineException, InterruptedException {
        return engine.lookUp("/images/" + image + "/json", "inspect image " + image);
    }

    private Optional<Pulls.Failure> pull(String image, String registryAuth)
            throws ExecutorException, InterruptedException {
        // For an image that a stack has built, the engine would ask whichever program has port 443 of this machine.
        if (image.matches("localhost/[a-z0-9-]+:[0-9a-f]{12}")) {
            return Optional
                    .of(new Pulls.Failure("localhost is not a registry; copy it with 'osmia image push'", false));
        }
        return engine.settings().pull() == PullPolicy.NEVER ? Optional.empty()
                : pulls.pull(image, registryAuth, () -> inspect(image).isPresent());
    }

    private Optional<Pulls.Failure> request(String image, Map<String, String> headers, Pulls.Progress progress)
            throws EngineException, InterruptedException {
        String path = "/images/create?fromImage=" + Query.encode(image);
        try (Response open =
                engine.open(Request.Method.POST, path, headers, engine.settings().pullSilence(), "pull " + image)) {
            progress.onCancel(open::close);
            return read(open, progress).map(why -> new Pulls.Failure(why, why.contains("context canceled")));
        } catch (EngineException e) {
            return failure(e);
        } catch (IOException | RuntimeException e) {
            return failure(engine.unreachable(e));
        }
    }

    private static Optional<Pulls.Failure> failure(EngineException e) throws EngineException {
        if (e.kind() == EngineException.Kind.DETACHED) {
            throw e;
        }
        boolean temporary = e.kind() != EngineException.Kind.REFUSED || e.status() == 503;
        return Optional.of(new Pulls.Failure(String.valueOf(e.getMessage()), temporary));
    }

    /** Reads the response; errors are in its body, after a successful status. */
    private static Optional<String> read(Response open, Pulls.Progress progress) throws IOException {
        Optional<String> failed = Optional.empty();
        MappingIterator<JsonNode> lines =
                Engine.JSON.readerFor(JsonNode.class).readValues(open.getBody());
        while (lines.hasNextValue()) {
            JsonNode line = lines.nextValue();
            progress.made();
            if (line.has("errorDetail") || line.has("error")) {
                // The field since API 1.48, then the older one.
                String text = line.path("errorDetail").path("message").asText();
                failed = Optional.of(text.isEmpty() ? line.path("error").asText() : text);
            }
        }
        return failed;
    }
}
