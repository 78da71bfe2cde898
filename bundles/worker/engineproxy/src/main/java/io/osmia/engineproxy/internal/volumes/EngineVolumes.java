package io.osmia.engineproxy.internal.volumes;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.agent.EngineMounts;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.Reply;
import io.osmia.engineproxy.internal.engine.VolumeHolder;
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
import java.util.regex.Pattern;

/** The requests to the engine that work on volumes needs. */
record EngineVolumes(LocalEngine engine) {

    private static final Pattern ANONYMOUS = Pattern.compile("\\p{XDigit}{64}");
    private static final Duration POLL = Duration.ofMillis(200);

    /** The folders of the local volumes. A service can have taken over an anonymous one. */
    Map<String, Path> list() throws IOException {
        return local(volumes());
    }

    List<JsonElement> volumes() throws IOException {
        return GoJson.list(engine.get("/volumes").orElseThrow(), "Volumes");
    }

    /** The folders of the local volumes that no container has, not even a stopped one. */
    Map<String, Path> dangling() throws IOException {
        return local(GoJson.list(
                engine.get("/volumes?filters=" + LocalEngine.encoded("{\"dangling\":[\"true\"]}")).orElseThrow(),
                "Volumes"));
    }

    EngineMounts mounts() {
        return new EngineMounts(engine.socket());
    }

    static Map<String, Path> local(List<JsonElement> volumes) {
        return EngineMounts.folders(volumes.stream()
                .filter(volume -> NamedVolumes.isLocal(GoJson.text(volume, "Driver"),
                        GoJson.member(volume, "Options") instanceof JsonObject options ? options.keySet() : Set.of())));
    }

    static boolean isAnonymous(JsonElement volume) {
        return ANONYMOUS.matcher(GoJson.text(volume, "Name")).matches();
    }

    /** Without a stated owner, Podman would give the top folder to the user of the first container. */
    void create(String name, Map<String, String> labels, boolean podman) throws IOException {
        if (!list().containsKey(name)) {
            engine.send(post("/volumes/create",
                    Map.of("Name", name, "Labels", labels, "DriverOpts", podman ? Map.of("o", "uid=0") : Map.of())));
        }
    }

    void requireUnused(String name) throws IOException {
        for (JsonElement container : mounts().running()) {
            if (!VolumeHolder.is(container)
                    && EngineMounts.mounted(container, false).anyMatch(used -> (used + "/").startsWith(name + "/"))) {
                throw new IOException(
                        "container " + EngineMounts.name(container) + " uses " + NamedVolumes.text(List.of(name))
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
        return engine.containers("").stream()
                .filter(container -> EngineMounts.mounted(container, false).anyMatch(name::equals))
                .toList();
    }

    /** Runs a shell command in a container. The error has no output, which viewers would read. */
    void exec(String container, String command, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> variables =
                environment.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList();
        Reply created = engine.ask(post("/containers/" + container + "/exec",
                Map.of("Cmd", List.of("sh", "-c", command), "Env", variables, "AttachStdout", true, "AttachStderr",
                        true))
                .build());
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
            throw new IOException("the backup command exited with code " + GoJson.number(state, "ExitCode")
                    + "; try it with 'osmia task exec'");
        }
    }

    private static EngineRequest.Builder post(String path, Map<String, Object> body) {
        return LocalEngine.request("POST", path).setJson(new Gson().toJson(body));
    }
}
