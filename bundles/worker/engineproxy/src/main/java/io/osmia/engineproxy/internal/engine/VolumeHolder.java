package io.osmia.engineproxy.internal.engine;

import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.osmia.agent.EngineMounts;
import io.osmia.api.executor.PauseImage;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * A container that mounts the volumes of services, so that the engine counts them as in use while no task runs (rule 4.9.20). It has to
 * run, since {@code system prune} removes stopped containers before it looks at the volumes.
 */
public record VolumeHolder(NodeEngine.Current node) {

    private static final String LABEL = "io.osmia.volume-holder";

    /** A release has to see the container that is being started, and the end of one that is being removed. */
    private static final Object TURN = new Object();

    public static boolean is(JsonElement container) {
        return !GoJson.text(GoJson.member(container, "Labels"), LABEL).isEmpty();
    }

    /** Holds exactly these volumes, which have to exist. The former container goes after the new one has started. */
    public void hold(List<String> volumes) throws IOException {
        synchronized (TURN) {
            replace(volumes);
        }
    }

    private void replace(List<String> volumes) throws IOException {
        String nodeId = node.scope().nodeId();
        String name = "osmia-volumes-"
                + Hashing.sha256().hashString(nodeId + volumes, StandardCharsets.UTF_8).toString().substring(0, 12);
        List<JsonElement> present = node.engine().containers(LABEL + "=" + nodeId);
        boolean runs = present.stream()
                .anyMatch(holder -> EngineMounts.name(holder).equals(name)
                        && GoJson.text(holder, "State").equals("running"));
        if (!volumes.isEmpty() && !runs) {
            remove(name);
            start(name, volumes);
        }
        for (JsonElement holder : present) {
            if (!EngineMounts.name(holder).equals(name)) {
                remove(EngineMounts.name(holder));
            }
        }
    }

    /** Lets a command delete the volume. The machine may also have the holder of a former node. */
    public void release(String volume) throws IOException {
        synchronized (TURN) {
            for (JsonElement holder : node.engine().containers(LABEL)) {
                if (EngineMounts.mounted(holder, false).anyMatch(volume::equals)) {
                    remove(EngineMounts.name(holder));
                }
            }
        }
    }

    private void start(String name, List<String> volumes) throws IOException {
        new PauseContainers(node).provideImage();
        String nodeId = node.scope().nodeId();
        Map<String, Object> host = Map.of("NetworkMode", "none", "ReadonlyRootfs", true, "CapDrop", List.of("ALL"),
                "SecurityOpt", List.of("no-new-privileges"), "RestartPolicy", Map.of("Name", "always"),
                "Binds", volumes.stream().map(volume -> volume + ":/volumes/" + volume + ":ro").toList());
        node.engine().send(LocalEngine.request("POST", "/containers/create", "name", name)
                .setJson(new Gson().toJson(Map.of("Image", PauseImage.NAME, "Entrypoint", List.of(PauseImage.PROGRAM),
                        "StopSignal", "SIGKILL", "Labels", Map.of(LABEL, nodeId, EngineLabels.NODE_ID, nodeId),
                        "HostConfig", host))));
        node.engine().send(LocalEngine.request("POST", "/containers/" + name + "/start"));
    }

    private void remove(String name) throws IOException {
        node.engine().ask(LocalEngine.request("DELETE", "/containers/" + name, "force", "1").build());
    }
}
