package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.engine.ImageVolumes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Completes the volumes of a task by what its image has. */
final class TaskVolumes {

    private final Engine engine;
    private final ImageVolumes ofImages = new ImageVolumes();

    TaskVolumes(Engine engine) {
        this.engine = engine;
    }

    /** @param image the engine's description */
    ExecutorTask complete(ExecutorTask task, JsonNode image) throws ExecutorException, InterruptedException {
        String id = image.path("Id").asText();
        ImageVolumes.Probe probe = path -> contents(id, path, "osmia-inspect-" + task.id());
        List<String> declared = image.path("Config").path("Volumes").propertyStream().map(Map.Entry::getKey).toList();
        return keepingOwners(ofImages.mounted(task, id, declared, probe), id, probe);
    }

    /**
     * When the engine creates a container, it gives an empty volume the owner of the image's folder. The running predecessor may have
     * changed that owner, and could then not write its first file, such as the one that Redis saves when it stops.
     */
    private ExecutorTask keepingOwners(ExecutorTask task, String imageId, ImageVolumes.Probe probe)
            throws ExecutorException, InterruptedException {
        if (task.workload().mounts().stream()
                .noneMatch(mount -> mount.type() == Mount.Type.VOLUME && !mount.source().isEmpty())) {
            return task;
        }
        Set<String> inUse = volumesInUse(task.serviceId());
        List<Mount> mounts = new ArrayList<>();
        for (Mount mount : task.workload().mounts()) {
            boolean keeps = mount.type() == Mount.Type.VOLUME && inUse.contains(mount.source())
                    && !mount.volume().noCopy() && ofImages.contents(imageId, mount.target(), probe).isEmpty();
            mounts.add(keeps ? withoutCopy(mount) : mount);
        }
        return task.with(task.workload().toBuilder().mounts(mounts).build());
    }

    private Set<String> volumesInUse(String serviceId) throws EngineException, InterruptedException {
        Set<String> names = new HashSet<>();
        String filters = Query.filters(Map.of("label", List.of(ContainerLabels.SERVICE_ID + "=" + serviceId)));
        for (JsonNode container : engine.get("/containers/json?filters=" + filters,
                "list the containers of a service")) {
            container.path("Mounts").forEach(mount -> names.add(mount.path("Name").asText("/")));
        }
        return names;
    }

    private static Mount withoutCopy(Mount mount) {
        Mount.Volume volume = mount.volume();
        return new Mount(mount.type(), mount.source(), mount.target(), mount.readOnly(), mount.consistency(),
                mount.bind(),
                new Mount.Volume(true, volume.labels(), volume.driver(), volume.subpath()), mount.tmpfs());
    }

    /** The engine shows the files of an image only through a container. This one never starts. */
    private Optional<String> contents(String imageId, String path, String container)
            throws EngineException, InterruptedException {
        Containers containers = new Containers(engine);
        ObjectNode body = Engine.JSON.createObjectNode().put("Image", imageId);
        body.putArray("Entrypoint").add("none");
        body.putObject("HostConfig").put("NetworkMode", "none");
        containers.remove(container); // an interrupted attempt leaves it behind
        containers.create(container, body);
        try (Response archive =
                engine.open(Request.Method.GET, "/containers/" + container + "/archive?path=" + Query.encode(path),
                        Map.of(), engine.settings().work(), "read " + path + " of the image")) {
            return ImageVolumes.digest(archive.getBody());
        } catch (EngineException e) {
            if (e.notFound()) {
                return Optional.empty();
            }
            throw e;
        } catch (IOException e) {
            throw engine.unreachable(e);
        } finally {
            containers.remove(container);
        }
    }
}
