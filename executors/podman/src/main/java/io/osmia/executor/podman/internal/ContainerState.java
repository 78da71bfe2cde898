package io.osmia.executor.podman.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.HealthOutput;
import io.osmia.executor.shared.SignalNumbers;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of a container from Podman's inspect.
 *
 * @param phase phase of its life
 * @param id Podman's id
 * @param taskId task of the container; empty when this executor did not create it
 * @param pid process id on this machine; 0 for none
 * @param conmonPid process id of its monitor process, conmon; 0 for none
 * @param exitCode exit code after the end; -1 when unknown
 * @param outOfMemory whether it was killed because of its memory limit, as far as Podman noticed
 * @param error Podman's error message
 * @param startedAt time of the start; {@link Instant#EPOCH} when it was not started
 * @param finishedAt time of the end
 * @param health settings of the health check
 * @param healthStatus {@code starting}, {@code healthy}, {@code unhealthy} or empty
 * @param healthOutput output of the last health check that failed
 * @param memoryLimit in bytes; 0 for none
 * @param stopSignal number of the signal that asks it to stop
 * @param ports host ports by {@code port/protocol}
 */
record ContainerState(
        Phase phase,
        String id,
        String taskId,
        long pid,
        long conmonPid,
        int exitCode,
        boolean outOfMemory,
        String error,
        Instant startedAt,
        Instant finishedAt,
        HealthSettings health,
        String healthStatus,
        String healthOutput,
        long memoryLimit,
        int stopSignal,
        Map<String, Set<Integer>> ports) {

    /** Phases in the life of a container. */
    enum Phase {
        /** Created, but never started. */
        PREPARED,
        /** Running, or about to end. */
        RUNNING,
        /** Paused. */
        PAUSED,
        /** Has ended. */
        ENDED,
        /** It was running when the machine went down. */
        LOST
    }

    private static final int KILLED = 128 + SignalNumbers.KILL;

    static ContainerState of(JsonObject inspect) {
        JsonObject state = Json.object(inspect, "State");
        JsonObject config = Json.object(inspect, "Config");
        JsonObject labels = Json.object(config, "Labels");
        JsonObject health = Json.object(state, "Health");
        Instant startedAt = Json.time(state, "StartedAt");
        return new ContainerState(
                phase(Json.text(state, "Status"), startedAt),
                Json.text(inspect, "Id"),
                Json.text(labels, ContainerLabels.TASK_ID),
                Json.number(state, "Pid"),
                Json.number(state, "ConmonPid"),
                (int) Json.number(state, "ExitCode"),
                Json.flag(state, "OOMKilled"),
                Json.text(state, "Error"),
                startedAt,
                Json.time(state, "FinishedAt"),
                HealthSettings.read(Json.object(config, "Healthcheck"), labels),
                Json.text(health, "Status"),
                lastFailure(health),
                Json.number(Json.object(inspect, "HostConfig"), "Memory"),
                stopSignal(config),
                ports(Json.object(Json.object(inspect, "NetworkSettings"), "Ports")));
    }

    /** The state of a new container. */
    static ContainerState made(String id, String taskId, HealthSettings health) {
        return new ContainerState(
                Phase.PREPARED, id, taskId, 0, 0, 0, false, "", Instant.EPOCH, Instant.EPOCH, health, "", "", 0,
                SignalNumbers.TERM, Map.of());
    }

    private static String lastFailure(JsonObject health) {
        String output = "";
        for (JsonElement check : Json.array(health, "Log")) {
            if (check instanceof JsonObject result && Json.number(result, "ExitCode") != 0) {
                output = Json.text(result, "Output");
            }
        }
        return output;
    }

    private static Phase phase(String status, Instant startedAt) {
        return switch (status) {
            case "running", "stopping" -> Phase.RUNNING;
            case "paused" -> Phase.PAUSED;
            case "exited", "stopped", "removing" -> Phase.ENDED;
            // After a reboot Podman has forgotten that the container was running, but not its start time.
            default -> startedAt.equals(Instant.EPOCH) ? Phase.PREPARED : Phase.LOST;
        };
    }

    /** Podman up to version 4 reports a number, later versions a name. */
    private static int stopSignal(JsonObject config) {
        return SignalNumbers.of(Json.text(config, "StopSignal")).orElse(SignalNumbers.TERM);
    }

    private static Map<String, Set<Integer>> ports(JsonObject ports) {
        Map<String, Set<Integer>> bound = new TreeMap<>();
        for (String port : ports.keySet()) {
            for (JsonElement host : Json.array(ports, port)) {
                if (host.isJsonObject() && Json.text(host.getAsJsonObject(), "HostPort").matches("[0-9]{1,5}")) {
                    bound.computeIfAbsent(port, p -> new LinkedHashSet<>())
                            .add(Integer.parseInt(Json.text(host.getAsJsonObject(), "HostPort")));
                }
            }
        }
        return bound;
    }

    boolean ended() {
        return phase == Phase.ENDED || phase == Phase.LOST;
    }

    boolean runs() {
        return phase == Phase.RUNNING || phase == Phase.PAUSED;
    }

    boolean unhealthy() {
        return health.exists() && healthStatus.equals("unhealthy");
    }

    boolean healthy() {
        return !health.exists() || healthStatus.equals("healthy");
    }

    /**
     * Whether the container may have exceeded its memory limit without Podman noticing: it has a limit and was ended by
     * SIGKILL.
     */
    boolean mayBeOutOfMemory() {
        return phase == Phase.ENDED && !outOfMemory && exitCode == KILLED && memoryLimit > 0;
    }

    /** The exit of the container. */
    TaskExit exit() {
        if (phase == Phase.LOST) {
            return new TaskExit(
                    OptionalInt.empty(), "exit status unknown: the machine was restarted", startedAt);
        }
        Instant at = finishedAt.equals(Instant.EPOCH) ? startedAt : finishedAt;
        if (unhealthy()) {
            return new TaskExit(OptionalInt.empty(), TaskExit.UNHEALTHY + HealthOutput.suffix(healthOutput), at);
        }
        if (exitCode < 0) { // conmon was gone and could not record the exit code
            return new TaskExit(OptionalInt.empty(), "exit status unknown", at);
        }
        return new TaskExit(OptionalInt.of(exitCode & 0xff), outOfMemory ? TaskExit.OUT_OF_MEMORY : error, at);
    }

    /** A copy of this state, marked as killed because of the memory limit. */
    ContainerState noticingOutOfMemory() {
        return ended(exitCode, true, finishedAt);
    }

    /** A copy of this state, marked as ended in an unknown way. */
    ContainerState noticingItsEnd(Instant at) {
        return ended(-1, outOfMemory, at);
    }

    private ContainerState ended(int code, boolean limit, Instant at) {
        return new ContainerState(
                Phase.ENDED,
                id,
                taskId,
                pid,
                conmonPid,
                code,
                limit,
                error,
                startedAt,
                at,
                health,
                healthStatus,
                healthOutput,
                memoryLimit,
                stopSignal,
                ports);
    }

    Health healthNow() {
        if (!health.exists()) {
            return Health.NONE;
        }
        return switch (healthStatus) {
            case "healthy" -> Health.HEALTHY;
            case "unhealthy" -> Health.UNHEALTHY;
            default -> Health.STARTING;
        };
    }

    OptionalLong processId() {
        return runs() && pid > 0 ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    /** The task's ports with their current host ports. */
    List<Port> published(List<Port> wanted) {
        return runs() ? EngineFormats.published(wanted, ports) : List.of();
    }
}
