package io.osmia.itests.harness;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.HostProcesses.Identity;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** The containers of tasks, as reported by the engine itself. Both engines support Docker's API. */
public final class Containers {

    private static final String TASK_ID = "com.docker.swarm.task.id";

    private Containers() {}

    /** A container with its process. Two values are equal only if container and process are both the same. */
    public record Running(String id, Identity process) {}

    /** The running container of each task. */
    public static Map<String, Running> live(PrivateEngine engine) throws IOException {
        Map<String, Running> live = new TreeMap<>();
        for (JsonElement one : JsonParser.parseString(engine.get("/containers/json")).getAsJsonArray()) {
            JsonObject container = one.getAsJsonObject();
            JsonElement task = container.getAsJsonObject("Labels").get(TASK_ID);
            if (task != null) {
                String id = container.get("Id").getAsString();
                live.put(task.getAsString(), new Running(id, process(engine, id)));
            }
        }
        return live;
    }

    /** The exit code that the engine has stored for the ended container of a replica. */
    public static int exitCode(PrivateEngine engine, Task task) throws IOException {
        String name = task.getServiceAnnotations().getName() + "." + task.getSlot() + "." + task.getId();
        return state(engine, name).get("ExitCode").getAsInt();
    }

    private static JsonObject state(PrivateEngine engine, String container) throws IOException {
        return JsonParser.parseString(engine.get("/containers/" + container + "/json")).getAsJsonObject()
                .getAsJsonObject("State");
    }

    private static Identity process(PrivateEngine engine, String id) throws IOException {
        long pid = state(engine, id).get("Pid").getAsLong();
        return new Identity(pid, HostProcesses.startOf(pid));
    }
}
