package io.osmia.engineproxy.internal.sockets;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.engineproxy.internal.engine.Reply;
import io.osmia.model.ContainerTasks;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.TaskNetworksJson;
import io.osmia.roles.DockerSockets;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import static io.osmia.engineproxy.internal.engine.LocalEngine.encoded;
import static io.osmia.wire.engine.EngineLabels.TASK_ID;

/**
 * Shows the containers of tasks as an engine in swarm mode does. The engine knows nothing of their networks, and Docker has a
 * pause container for each task with networks.
 */
final class TaskContainers {

    /** Label of a pause container: the id of its task. */
    private static final String PAUSES_FOR = "io.osmia.network.task";

    private final TaskEngine engine;
    private final DockerSockets.Node node;
    private final Task own;

    /** @param own the task that asks */
    TaskContainers(TaskEngine engine, DockerSockets.Node node, Task own) {
        this.engine = engine;
        this.node = node;
        this.own = own;
    }

    /** The name by which the engine knows a container. The default host name of a task with networks is the id of the task. */
    String resolve(String name) throws IOException {
        return name.equals(own.getId()) ? containerOf(name) : name;
    }

    private String containerOf(String taskId) throws IOException {
        Reply found = engine.ask(
                "GET", "/containers/json?all=1&filters=" + encoded("{\"label\":[\"" + TASK_ID + "=" + taskId + "\"]}"));
        JsonArray containers = found.isOk() ? found.json().getAsJsonArray() : new JsonArray();
        return containers.isEmpty() ? taskId : containers.get(0).getAsJsonObject().get("Id").getAsString();
    }

    /** @param query with its question mark; may be empty */
    Reply list(String query) throws IOException {
        Reply reply = engine.ask("GET", "/containers/json" + query);
        if (!reply.isOk()) {
            return reply;
        }
        Map<String, Task> tasks = tasks();
        JsonArray shown = new JsonArray();
        for (JsonElement container : reply.json().getAsJsonArray()) {
            if (label(container.getAsJsonObject(), PAUSES_FOR).isEmpty()
                    && label(container.getAsJsonObject(), ContainerTasks.PAUSE_LABEL).isEmpty()
                    && !(correctStatus(container.getAsJsonObject())
                            && URLDecoder.decode(query, StandardCharsets.UTF_8).contains("\"unhealthy\""))) {
                shown.add(asTask(container.getAsJsonObject(), tasks));
            }
        }
        return Reply.of(shown);
    }

    /** A pause container stands for the container of its task, since {@code /proc/self/mountinfo} has its id. */
    Reply inspect(String name, String query) throws IOException {
        Reply reply = engine.ask("GET", "/containers/" + encoded(resolve(name)) + "/json" + query);
        String paused = reply.isOk() ? label(reply.json().getAsJsonObject(), PAUSES_FOR) : "";
        if (!paused.isEmpty()) {
            reply = engine.ask("GET", "/containers/" + encoded(containerOf(paused)) + "/json" + query);
        }
        return reply.isOk() ? Reply.of(asTask(reply.json().getAsJsonObject(), tasks())) : reply;
    }

    /** Empty for the containers of others, and for those that do not exist. */
    Optional<Reply> inspectOwn(String name) throws IOException {
        return Optional.of(inspect(name, ""))
                .filter(reply -> reply.isOk() && label(reply.json().getAsJsonObject(), TASK_ID).equals(own.getId()));
    }

    private Map<String, Task> tasks() {
        return node.tasks().stream().collect(Collectors.toMap(Task::getId, Function.identity(), (first, _) -> first));
    }

    private static JsonObject asTask(JsonObject container, Map<String, Task> tasks) {
        Task task = tasks.get(label(container, TASK_ID));
        if (task != null && !PredefinedNetworks.overlays(task).isEmpty()) {
            GoJson.object(container, "NetworkSettings").add("Networks", TaskNetworksJson.endpoints(task));
            GoJson.object(container, "HostConfig").addProperty("NetworkMode", "default");
            showExposedPorts(container);
        }
        if (task != null && task.getServiceAnnotations().containsLabels(ServiceSettings.COMPOSE.key())) {
            showProject(container, task);
        }
        if (task != null) {
            showHealth(container);
        }
        return container;
    }

    /**
     * Docker calls a container unhealthy from the pause of a backup until its next check, and a proxy would drop it. Without a failed
     * check, the result of the last one stands.
     */
    private static void showHealth(JsonObject container) {
        JsonElement state = GoJson.member(container, "State");
        if (GoJson.flag(state, "Running") && GoJson.member(state, "Health") instanceof JsonObject health
                && GoJson.text(health, "Status").equals("unhealthy") && GoJson.number(health, "FailingStreak") == 0) {
            boolean hasPassed =
                    GoJson.list(health, "Log").stream().anyMatch(check -> GoJson.number(check, "ExitCode") == 0);
            health.addProperty("Status", hasPassed ? "healthy" : "starting");
        }
    }

    /** As {@link #showHealth}, for an entry of a list. Returns whether it was wrongly unhealthy, for which some tools restart it. */
    private boolean correctStatus(JsonObject entry) throws IOException {
        String status = GoJson.text(entry, "Status");
        if (!status.endsWith("(unhealthy)") || label(entry, TASK_ID).isEmpty()) {
            return false;
        }
        Reply inspected = inspect(GoJson.text(entry, "Id"), "");
        String health = inspected.isOk()
                ? GoJson.text(GoJson.member(GoJson.member(inspected.json(), "State"), "Health"), "Status")
                : "unhealthy";
        entry.addProperty("Status", status.replace("unhealthy", health));
        return !health.equals("unhealthy");
    }

    /** Traefik recognizes replicas by these labels. On the real container they would make Compose take it for its own. */
    private static void showProject(JsonObject container, Task task) {
        String stack = label(container, "com.docker.stack.namespace");
        JsonObject labels = GoJson.object(labelled(container), "Labels");
        labels.addProperty("com.docker.compose.project", stack);
        labels.addProperty("com.docker.compose.service",
                task.getServiceAnnotations().getName().replaceFirst("^" + Pattern.quote(stack + "_"), ""));
    }

    /** A proxy finds the port of a container there, but the engine lists none for a container without its networks. */
    private static void showExposedPorts(JsonObject container) {
        if (GoJson.member(GoJson.member(container, "Config"), "ExposedPorts") instanceof JsonObject exposed) {
            JsonObject ports = GoJson.object(GoJson.object(container, "NetworkSettings"), "Ports");
            exposed.keySet().forEach(port -> ports.asMap().putIfAbsent(port, new JsonArray()));
        }
    }

    /** An inspection has the labels under {@code Config}, an entry of a list has them itself. */
    private static JsonObject labelled(JsonObject container) {
        return container.get("Config") instanceof JsonObject config ? config : container;
    }

    static String label(JsonObject container, String name) {
        JsonObject holder = labelled(container);
        return holder.get("Labels") instanceof JsonObject labels && labels.has(name) ? labels.get(name).getAsString()
                : "";
    }

}
