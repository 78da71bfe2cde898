package io.osmia.engineproxy.internal.volumes;

import com.google.gson.Gson;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.Reply;
import io.osmia.restic.Restic;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.VolumeOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * restic from an image. Its container has the machine's network, and the paths of the machine for the files that it needs.
 *
 * @param saved what a backup finds at the path of the volume
 */
record ResticContainer(VolumeOrder order, NodeEngine.Current node, VolumeFiles volume, Path saved) implements Restic {

    @Override
    public Exit execute(List<String> arguments) throws IOException {
        pullIfMissing();
        String name = "osmia-restic-" + arguments.getFirst() + "-" + volume.name().replaceAll("[^\\w.-]", "_");
        remove("/containers/" + name); // a killed node leaves it behind
        Reply created = node.engine().ask(LocalEngine.request("POST", "/containers/create", "name", name)
                .setJson(new Gson().toJson(body(arguments))).build());
        created.requireSuccess();
        String container = "/containers/" + GoJson.text(created.json(), "Id");
        try {
            ask("POST", container + "/start");
            long code = GoJson.number(ask("POST", container + "/wait").json(), "StatusCode");
            return new Exit((int) code, "",
                    code == 0 ? "" : ask("GET", container + "/logs", "stdout", "1", "stderr", "1").body());
        } finally {
            remove(container);
        }
    }

    private void pullIfMissing() throws IOException {
        String image = order.getImage();
        if (node.engine().get("/images/" + image + "/json").isEmpty()) {
            EngineRequest.Builder pull = LocalEngine.request("POST", "/images/create", "fromImage", image);
            if (!order.getRegistryAuth().isEmpty()) {
                pull.addHeadersBuilder().setName("X-Registry-Auth").setValue(order.getRegistryAuth());
            }
            Reply pulled = node.engine().ask(pull.build());
            if (node.engine().get("/images/" + image + "/json").isEmpty()) {
                throw new IOException(
                        "it cannot pull " + image + ": " + pulled.body().lines().reduce("", (_, last) -> last));
            }
        }
    }

    /** With a terminal the log is plain text. The label hides the container, and so the password, from the cluster's Docker API. */
    private Map<String, Object> body(List<String> arguments) {
        Stream<String> variables =
                order.getEnvironmentMap().entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue());
        return Map.of("Image", order.getImage(), "Entrypoint", List.of("restic"), "Cmd", arguments, "User", "0",
                "Env", Stream.concat(Stream.of("TERM=dumb"), variables).toList(),
                "WorkingDir", volume.parent().toString(), "Tty", true,
                "Labels", Map.of(EngineLabels.NODE_ID, node.scope().nodeId()),
                "HostConfig", Map.of("NetworkMode", "host", "Binds", binds(), "SecurityOpt", List.of("label=disable"),
                        "LogConfig", Map.of("Type", "json-file")));
    }

    private List<String> binds() {
        String files = order.getAction() != VolumeOrder.Action.RESTIC ? volume.staging() + ":" + volume.staging()
                : saved + ":" + volume.files() + ":ro";
        Stream<String> named =
                Stream.of("RESTIC_REPOSITORY", "RESTIC_CACHE_DIR", "RESTIC_CACERT", "GOOGLE_APPLICATION_CREDENTIALS")
                        .map(key -> order.getEnvironmentOrDefault(key, ""))
                        .filter(path -> path.startsWith("/") && Path.of(path).toFile().exists());
        return Stream.concat(Stream.of(files), named.map(path -> path + ":" + path)).toList();
    }

    /** Works after an interrupt too, which would close the connection. */
    private void remove(String container) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            node.engine().ask(LocalEngine.request("DELETE", container, "force", "1", "v", "1").build());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Reply ask(String method, String path, String... query) throws IOException {
        Reply reply = node.engine().ask(LocalEngine.request(method, path, query).build());
        reply.requireSuccess();
        return reply;
    }
}
