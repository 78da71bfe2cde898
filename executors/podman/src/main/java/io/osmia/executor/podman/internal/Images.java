package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.executor.shared.engine.ImageVolumes;
import io.osmia.executor.shared.engine.Pulls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import okio.BufferedSource;

/** Provides images on this machine. */
final class Images {

    /** How long the result of a pull is reused, success or failure. */
    private static final Duration KNOWN_FOR = Duration.ofSeconds(30);

    /** Time without any output from Podman after which a pull is given up. */
    private static final Duration SILENCE = Duration.ofSeconds(300);

    private final PodmanApi api;
    private final Pulls pulls;
    private final ImageVolumes volumes = new ImageVolumes();

    Images(PodmanApi api) {
        this(api, SILENCE);
    }

    Images(PodmanApi api, Duration silence) {
        this.api = api;
        this.pulls = new Pulls(this::request, silence, KNOWN_FOR, failure -> KNOWN_FOR);
    }

    /**
     * A local image.
     *
     * @param name Podman's name for it
     * @param healthCheck its health check
     * @param volumes the paths of its volumes
     */
    record Local(String name, String id, JsonObject healthCheck, Set<String> volumes) {}

    /** The task with the volumes of the image. */
    ExecutorTask withVolumes(ExecutorTask task, Local image) throws ExecutorException, InterruptedException {
        return volumes.mounted(task, image.id(), image.volumes(),
                path -> contents(image, path, "osmia-inspect-" + task.id()));
    }

    /** Podman shows the files of an image only through a container. This one never starts. */
    private Optional<String> contents(Local image, String path, String container)
            throws ExecutorException, InterruptedException {
        JsonObject request = Json.object(Map.of("name", container, "image", image.id(), "image_volume_mode", "ignore"));
        request.add("entrypoint", Json.array(List.of("none")));
        request.add("netns", Json.object(Map.of("nsmode", "none")));
        HttpUrl.Builder removal = PodmanApi.at("containers", container).addQueryParameter("force", "true");
        api.delete(removal, Containers.BOUND); // an interrupted attempt leaves it behind
        Answer created = api.post(PodmanApi.at("containers", "create"), request, SILENCE);
        if (!created.ok()) {
            throw Refusals.of(container, "make it", created);
        }
        HttpUrl archive = PodmanApi.at("containers", container, "archive").addQueryParameter("path", path).build();
        try (PodmanApi.Stream stream = api.stream(new Request.Builder().url(archive).build())) {
            Response response = stream.response();
            if (!response.isSuccessful() && response.code() != 404) {
                throw Refusals.of(container, "read " + path, Answer.of(response.code(), response.body().string()));
            }
            return response.isSuccessful() ? ImageVolumes.digest(response.body().byteStream()) : Optional.empty();
        } catch (IOException e) {
            throw api.failed(e, Duration.ZERO);
        } finally {
            api.delete(removal, Containers.BOUND);
        }
    }

    /** Pulls the image and returns the local one. If the pull fails, an existing local image is used. */
    Local get(String reference, String registryAuth) throws ExecutorException, InterruptedException {
        ImageName image = ImageName.of(reference);
        if (image.hasDigest()) {
            Optional<Local> pinned = find(image);
            if (pinned.isPresent()) {
                return pinned.get();
            }
        }
        Optional<Pulls.Failure> failure =
                image.canBePulled() ? pulls.pull(image.full(), registryAuth, () -> find(image).isPresent())
                        : Optional.empty();
        String why = failure.map(Pulls.Failure::why).orElse("");
        // Permanent, unless the pull was given up because Podman was silent: that says nothing about the image.
        return find(image).orElseThrow(() -> new ExecutorException("podman: image " + image.full()
                + " is not on this node"
                + (image.canBePulled() ? " and cannot be pulled: " + why : ", and localhost is not a registry"),
                failure.filter(Pulls.Failure::temporary).isPresent()));
    }

    Optional<Local> find(ImageName image) throws ExecutorException, InterruptedException {
        for (String name : image.local()) {
            HttpUrl.Builder url = PodmanApi.at("images");
            for (String part : name.split("/")) {
                url.addPathSegment(part);
            }
            Answer answer = api.get(url.addPathSegment("json"), Containers.BOUND);
            if (answer.ok()) {
                JsonObject found = answer.object();
                return Optional
                        .of(new Local(name, Json.text(found, "Id"), new ImageHealthChecks(api.info()).of(name, found),
                                Json.object(Json.object(found, "Config"), "Volumes").keySet()));
            }
            if (!answer.notFound()) {
                throw ExecutorException.temporary("podman: cannot inspect image " + name + ": " + answer.complaint());
            }
        }
        return Optional.empty();
    }

    private Optional<Pulls.Failure> request(String name, Map<String, String> headers, Pulls.Progress progress)
            throws UnavailableException, InterruptedException {
        Request.Builder request =
                PodmanApi.posting(PodmanApi.at("images", "pull").addQueryParameter("reference", name), null);
        headers.forEach(request::header);
        try (PodmanApi.Stream stream = api.stream(request.build())) {
            Response response = stream.response();
            if (!response.isSuccessful()) {
                return Optional
                        .of(new Pulls.Failure(Answer.of(response.code(), response.body().string()).complaint(), false));
            }
            Optional<Pulls.Failure> failure = Optional.empty();
            BufferedSource lines = response.body().source();
            for (String line = lines.readUtf8Line(); line != null; line = lines.readUtf8Line()) {
                if (!line.contains("Trying to pull ")) { // Podman prints this before it connects
                    progress.made();
                }
                if (Json.parse(line).orElse(null) instanceof JsonObject report && !error(report).isEmpty()) {
                    failure = Optional.of(new Pulls.Failure(error(report), false));
                }
            }
            return failure;
        } catch (IOException e) {
            throw api.failed(e, Duration.ZERO);
        }
    }

    private static String error(JsonObject report) {
        String detail = Json.text(Json.object(report, "errorDetail"), "message");
        return detail.isEmpty() ? Json.text(report, "error") : detail;
    }
}
