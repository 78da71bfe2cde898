package io.osmia.proxy.internal.volumes;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.proxy.internal.engine.LocalEngine;
import io.osmia.proxy.internal.engine.Reply;
import io.osmia.settings.NamedVolumes;
import io.osmia.transport.HttpCall;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The requests to the engine that work on volumes needs. */
record EngineVolumes(LocalEngine engine) {

    private static final Pattern ANONYMOUS = Pattern.compile("\\p{XDigit}{64}");
    private static final Duration POLL = Duration.ofMillis(200);

    /** The folders of the named local volumes. */
    Map<String, Path> list() throws IOException {
        return named(volumes());
    }

    List<JsonElement> volumes() throws IOException {
        return GoJson.list(engine.get("/volumes").orElseThrow(), "Volumes");
    }

    /** A mount does not tell the driver of a volume that exists already. */
    Map<String, Path> all() throws IOException {
        return folders(volumes().stream());
    }

    static Map<String, Path> named(List<JsonElement> volumes) {
        return folders(volumes.stream()
                .filter(volume -> !isAnonymous(volume) && NamedVolumes.isLocal(GoJson.text(volume, "Driver"),
                        GoJson.member(volume, "Options") instanceof JsonObject options ? options.keySet() : Set.of())));
    }

    static Map<String, Path> folders(Stream<JsonElement> volumes) {
        Map<String, Path> folders = new TreeMap<>();
        volumes.forEach(volume -> folders.put(GoJson.text(volume, "Name"), Path.of(GoJson.text(volume, "Mountpoint"))));
        return folders;
    }

    static boolean isAnonymous(JsonElement volume) {
        return ANONYMOUS.matcher(GoJson.text(volume, "Name")).matches();
    }

    /** The containers whose processes exist, or are about to return. */
    List<JsonElement> running() throws IOException {
        return engine.containers("").stream()
                .filter(container -> Set.of("running", "paused", "restarting", "stopping")
                        .contains(GoJson.text(container, "State")))
                .toList();
    }

    /** The names of the container's volumes, and the paths of all its mounts on the machine. */
    static Stream<String> mounted(JsonElement container, boolean writableOnly) {
        return GoJson.list(container, "Mounts").stream().filter(mount -> !writableOnly || GoJson.flag(mount, "RW"))
                .flatMap(mount -> Stream.of(GoJson.text(mount, "Name"),
                        NamedVolumes.normalized(GoJson.text(mount, "Source"))));
    }

    static String name(JsonElement container) {
        return GoJson.texts(container, "Names").stream().findFirst().orElse(GoJson.text(container, "Id"))
                .replaceFirst("^/", "");
    }

    /** Without a stated owner, Podman would give the top folder to the user of the first container. */
    void create(String name, Map<String, String> labels, boolean podman) throws IOException {
        if (!list().containsKey(name)) {
            engine.send(post("/volumes/create",
                    Map.of("Name", name, "Labels", labels, "DriverOpts", podman ? Map.of("o", "uid=0") : Map.of())));
        }
    }

    void requireUnused(String name) throws IOException {
        for (JsonElement container : running()) {
            if (mounted(container, false).anyMatch(used -> (used + "/").startsWith(name + "/"))) {
                throw new IOException("container " + name(container) + " uses " + NamedVolumes.text(List.of(name))
                        + "; stop it first");
            }
        }
    }

    /** The containers of ended tasks go too, since they would keep the volume. */
    void remove(String name) throws IOException {
        for (JsonElement container : users(name)) {
            if (!GoJson.text(GoJson.member(container, "Labels"), EngineLabels.TASK_ID).isEmpty()) {
                engine.send(LocalEngine.request("DELETE", "/containers/" + GoJson.text(container, "Id")));
            }
        }
        if (list().containsKey(name)) {
            engine.send(LocalEngine.request("DELETE", "/volumes/" + name));
        }
    }

    private List<JsonElement> users(String name) throws IOException {
        return engine.containers("").stream().filter(container -> mounted(container, false).anyMatch(name::equals))
                .toList();
    }

    /** Runs a shell command in a container. The error has no output, which viewers would read. */
    void exec(String container, String command) throws IOException, InterruptedException {
        Reply created = engine.ask(post("/containers/" + container + "/exec",
                Map.of("Cmd", List.of("sh", "-c", command), "AttachStdout", true, "AttachStderr", true)).build());
        created.requireSuccess();
        String exec = "/exec/" + GoJson.text(created.json(), "Id");
        try (HttpCall call = engine.open(post(exec + "/start", Map.of()).build())) {
            if (call.status() >= 300) {
                throw new IOException("the backup command does not start: " + call.text().strip());
            }
            call.body().transferTo(OutputStream.nullOutputStream());
        }
        JsonElement state = engine.get(exec + "/json").orElseThrow();
        while (GoJson.flag(state, "Running")) { // the command may have closed its output
            Thread.sleep(POLL);
            state = engine.get(exec + "/json").orElseThrow();
        }
        if (GoJson.number(state, "ExitCode") != 0) {
            throw new IOException("the backup command has ended with code " + GoJson.number(state, "ExitCode")
                    + "; try it with 'osmia task exec'");
        }
    }

    private static EngineRequest.Builder post(String path, Map<String, Object> body) {
        return LocalEngine.request("POST", path).setJson(new Gson().toJson(body));
    }
}
