package io.osmia.agent;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.settings.NamedVolumes;
import io.osmia.transport.HttpCall;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The volumes of an engine on this machine, and the containers that use them. */
public record EngineMounts(Path socket) {

    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Set<String> ALIVE = Set.of("running", "paused", "restarting", "stopping");

    /** With all volumes, since a mount does not tell the driver of a volume that exists already. */
    public MachineDisk disk() throws IOException {
        return new MachineDisk(folders(GoJson.list(get("/volumes"), "Volumes").stream()));
    }

    public static Map<String, Path> folders(Stream<JsonElement> volumes) {
        Map<String, Path> folders = new TreeMap<>();
        volumes.forEach(volume -> folders.put(GoJson.text(volume, "Name"), Path.of(GoJson.text(volume, "Mountpoint"))));
        return folders;
    }

    /** The containers whose processes exist, or are about to return. */
    public List<JsonElement> running() throws IOException {
        return all().stream().filter(EngineMounts::isAlive).toList();
    }

    public List<JsonElement> all() throws IOException {
        return get("/containers/json?all=1") instanceof JsonArray all ? all.asList() : List.of();
    }

    public static boolean isAlive(JsonElement container) {
        return ALIVE.contains(GoJson.text(container, "State"));
    }

    /** The id of the task's container, in any state. */
    public String containerOf(String taskId) throws IOException {
        String filter = "{\"label\":[\"" + EngineLabels.TASK_ID + "=" + taskId + "\"]}";
        if (get("/containers/json?all=1&filters="
                + URLEncoder.encode(filter, StandardCharsets.UTF_8)) instanceof JsonArray found && !found.isEmpty()) {
            return GoJson.text(found.get(0), "Id");
        }
        throw new IOException("it has no container");
    }

    /** The names of the container's volumes, and the paths of all its mounts on the machine. */
    public static Stream<String> mounted(JsonElement container, boolean writableOnly) {
        return GoJson.list(container, "Mounts").stream().filter(mount -> !writableOnly || GoJson.flag(mount, "RW"))
                .flatMap(mount -> Stream.of(GoJson.text(mount, "Name"),
                        NamedVolumes.normalized(GoJson.text(mount, "Source"))));
    }

    public static String name(JsonElement container) {
        return GoJson.texts(container, "Names").stream().findFirst().orElse(GoJson.text(container, "Id"))
                .replaceFirst("^/", "");
    }

    private JsonElement get(String path) throws IOException {
        try (HttpCall call = new HttpCall(socket).within(BOUND).send("GET " + path, "")) {
            if (call.status() >= 300) {
                throw new IOException("it answers with " + call.status() + " " + call.text().strip());
            }
            return JsonParser.parseString(call.text());
        } catch (JsonParseException e) {
            throw new IOException("it does not answer with JSON", e);
        }
    }
}
