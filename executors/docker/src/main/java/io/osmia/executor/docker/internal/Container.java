package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController.Status;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.HealthOutput;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The state of a container as the engine reports it.
 *
 * @param id the engine's id
 * @param name its name, without the slash
 * @param state {@code created}, {@code running}, {@code paused}, {@code restarting}, {@code removing}, {@code exited}
 *     or {@code dead}
 * @param pid process id of its first process; 0 when it does not run
 * @param startedAt time of the last start; {@link Instant#EPOCH} for never
 * @param finishedAt time of the last end; {@link Instant#EPOCH} for never
 * @param exitCode exit code of its first process
 * @param error error message of the engine
 * @param outOfMemory whether it was killed because of its memory limit
 * @param health state of the health check; for a container that has ended or is paused, derived from the last results
 * @param healthOutput output of the last health check that failed
 * @param tty whether it has a terminal
 * @param hooked whether it has the {@link NetworkHook}
 * @param memoryLimit memory limit in bytes; 0 for no limit
 * @param labels its labels
 * @param published its ports on the host, by {@code port/protocol}
 */
record Container(
        String id,
        String name,
        String state,
        long pid,
        Instant startedAt,
        Instant finishedAt,
        int exitCode,
        String error,
        boolean outOfMemory,
        Health health,
        String healthOutput,
        boolean tty,
        boolean hooked,
        long memoryLimit,
        Map<String, String> labels,
        Map<String, Set<Integer>> published) {

    /** The default number of consecutive failures that make a container unhealthy. */
    private static final int RETRIES = 3;

    /** Exit code after SIGKILL. */
    private static final int KILLED = 137;

    /**
     * Exit code that engines report when they have not seen the end of a container, unless they report an invalid code.
     */
    private static final int UNSEEN = 255;

    static Container of(JsonNode inspected) {
        JsonNode state = inspected.path("State");
        return new Container(
                inspected.path("Id").asText(),
                inspected.path("Name").asText().replaceFirst("^/", ""),
                state.path("Status").asText(),
                state.path("Pid").asLong(),
                EngineFormats.instant(state.path("StartedAt").asText()),
                EngineFormats.instant(state.path("FinishedAt").asText()),
                state.path("ExitCode").asInt(),
                state.path("Error").asText(),
                state.path("OOMKilled").asBoolean(),
                health(state.path("Health"), inspected.path("Config").path("Healthcheck")),
                lastFailure(state.path("Health").path("Log")),
                inspected.path("Config").path("Tty").asBoolean(),
                inspected.at("/HostConfig/DeviceRequests").valueStream()
                        .anyMatch(request -> request.at("/DeviceIDs/0").asText().equals(NetworkHook.DEVICE)),
                inspected.path("HostConfig").path("Memory").asLong(),
                labels(inspected.path("Config").path("Labels")),
                ports(inspected.path("NetworkSettings").path("Ports")));
    }

    /** The state right after the engine has accepted this request to create the container. */
    static Container created(String id, String name, JsonNode request) {
        ObjectNode inspected = Engine.JSON.createObjectNode().put("Id", id).put("Name", name);
        inspected.putObject("State").put("Status", "created");
        inspected.set("Config", request);
        inspected.set("HostConfig", request.path("HostConfig"));
        return of(inspected);
    }

    static Map<String, String> labels(JsonNode node) {
        Map<String, String> labels = new HashMap<>();
        node.properties().forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return labels;
    }

    /**
     * The engine also reports {@code unhealthy} for containers that have ended or are paused, because it has stopped
     * their checks. So the container only counts as unhealthy if enough consecutive checks have failed.
     */
    private static Health health(JsonNode health, JsonNode check) {
        return switch (health.path("Status").asText()) {
            case "starting" -> Health.STARTING;
            case "healthy" -> Health.HEALTHY;
            case "unhealthy" -> {
                int retries = check.path("Retries").asInt() > 0 ? check.path("Retries").asInt() : RETRIES;
                yield health.path("FailingStreak").asInt() >= retries ? Health.UNHEALTHY
                        : succeeded(health.path("Log"));
            }
            default -> Health.NONE;
        };
    }

    private static String lastFailure(JsonNode log) {
        String output = "";
        for (JsonNode check : log) {
            if (check.path("ExitCode").asInt() != 0) {
                output = check.path("Output").asText();
            }
        }
        return output;
    }

    private static Health succeeded(JsonNode log) {
        for (JsonNode check : log) {
            if (check.path("ExitCode").asInt(-1) == 0) {
                return Health.HEALTHY;
            }
        }
        return Health.STARTING;
    }

    /** The engine lists the same port for IPv4 and IPv6. */
    private static Map<String, Set<Integer>> ports(JsonNode node) {
        Map<String, Set<Integer>> ports = new HashMap<>();
        for (Map.Entry<String, JsonNode> port : node.properties()) {
            for (JsonNode binding : port.getValue()) {
                ports.computeIfAbsent(port.getKey(), key -> new LinkedHashSet<>())
                        .add(binding.path("HostPort").asInt());
            }
        }
        return ports;
    }

    boolean isOf(String taskId) {
        return taskId.equals(labels.get(ContainerLabels.TASK_ID));
    }

    /** Whether this is the pause container of the task. Users can set that label too, but only on containers of tasks. */
    boolean pausesFor(String taskId) {
        return taskId.equals(labels.get(Labels.PAUSES_FOR)) && !labels.containsKey(ContainerLabels.TASK_ID);
    }

    boolean created() {
        return state.equals("created");
    }

    /**
     * Whether the engine refuses to start the container because it was killed during an earlier attempt: containerd then
     * holds an empty task or folder of it, which old engines never delete. The container has not run, and never will.
     */
    boolean hasRemains(EngineException refusal) {
        String why = String.valueOf(refusal.getMessage());
        return created() && (why.contains("task " + id + ": already exists") || why.contains(id + ": file exists"));
    }

    boolean ended() {
        return state.equals("exited") || state.equals("dead");
    }

    /**
     * Whether the memory limit may have been the cause of the end, although the engine has not reported that: the
     * container has a limit and was ended by SIGKILL.
     */
    boolean mayBeOutOfMemory() {
        return ended() && exitCode == KILLED && memoryLimit > 0 && !outOfMemory;
    }

    /** Whether the exit code may mean that the engine does not know how the container ended. */
    boolean endMayBeUnseen() {
        return ended() && exitCode == UNSEEN;
    }

    Container withUnseenEnd() {
        return new Container(
                id, name, state, pid, startedAt, finishedAt, -1, error, outOfMemory, health, healthOutput, tty,
                hooked, memoryLimit, labels, published);
    }

    boolean paused() {
        return state.equals("paused");
    }

    boolean removing() {
        return state.equals("removing");
    }

    boolean running() {
        return !created() && !ended() && !removing();
    }

    /** The exit of the task. It has no code if the container was stopped because of its health check. */
    TaskExit exit() {
        if (health == Health.UNHEALTHY) {
            return new TaskExit(OptionalInt.empty(), TaskExit.UNHEALTHY + HealthOutput.suffix(healthOutput),
                    finishedAt);
        }
        if (exitCode < 0 || exitCode > 255) {
            return new TaskExit(OptionalInt.empty(), "exit status unknown", finishedAt);
        }
        return new TaskExit(OptionalInt.of(exitCode), outOfMemory ? TaskExit.OUT_OF_MEMORY : error, finishedAt);
    }

    Recovery recovery() {
        if (created()) {
            return new Recovery.Prepared();
        }
        if (ended()) {
            return new Recovery.Exited(exit());
        }
        if (removing()) {
            return new Recovery.Unknown("container " + name + " is being removed");
        }
        return health == Health.STARTING ? new Recovery.Starting() : new Recovery.Running();
    }

    /** The status for users, with the ports in the order of the task's spec. */
    Status status(List<Port> asked) {
        List<Port> actual = running() ? EngineFormats.published(asked, published) : List.of();
        return new Status(id, pid > 0 ? OptionalLong.of(pid) : OptionalLong.empty(), startedAt, health, actual);
    }
}
