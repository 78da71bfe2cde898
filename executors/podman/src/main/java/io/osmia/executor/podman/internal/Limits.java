package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Workload;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/** The resource limits of a task in Podman's format (rule 6.15.9). Reservations concern the scheduler only. */
final class Limits {

    /** Smallest memory limit, as in Docker: starting a container needs that much. */
    static final long LEAST_MEMORY = 6L << 20;

    private static final long LEAST_NANO_CPUS = 10_000_000;
    private static final long PERIOD_MICROS = 100_000;
    private static final BigInteger UNLIMITED = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);
    private static final Pattern ULIMIT = Pattern.compile("[a-z]{2,16}");

    private Limits() {}

    static void addTo(JsonObject request, ExecutorTask task) throws ExecutorException {
        JsonObject resources = new JsonObject();
        addCpu(resources, task.resources().limits().nanoCpus());
        addMemory(resources, task);
        JsonObject pids = new JsonObject();
        // Without a value Podman would apply its own default limit, but the task has none.
        pids.addProperty("limit", task.workload().pidsLimit() > 0 ? task.workload().pidsLimit() : -1);
        resources.add("pids", pids);
        request.add("resource_limits", resources);
        addUlimits(request, task.workload());
        if (task.workload().oomScoreAdj() != 0) {
            request.addProperty("oom_score_adj", task.workload().oomScoreAdj());
        }
    }

    /**
     * runc writes "no limit" into a file of the controller pids, and fails on a machine without it. It skips the value 0.
     *
     * @param controllers the list of the machine's controllers, which only cgroup v2 has
     */
    static void adaptTo(Path controllers, JsonObject request) {
        JsonObject pids = Json.object(Json.object(request, "resource_limits"), "pids");
        try {
            if (Json.number(pids, "limit") < 0 && !Files.readString(controllers).contains("pids")) {
                pids.addProperty("limit", 0);
            }
        } catch (IOException cgroupV1) {
            // Podman drops the value by itself then.
        }
    }

    private static void addCpu(JsonObject resources, long nanoCpus) throws ExecutorException {
        if (nanoCpus == 0) {
            return;
        }
        if (nanoCpus < LEAST_NANO_CPUS) {
            throw Refusals.never("a limit of " + nanoCpus + " billionths of a CPU is below the minimum of 0.01");
        }
        JsonObject cpu = new JsonObject();
        cpu.addProperty("period", PERIOD_MICROS);
        cpu.addProperty("quota", nanoCpus / (1_000_000_000 / PERIOD_MICROS));
        resources.add("cpu", cpu);
    }

    private static void addMemory(JsonObject resources, ExecutorTask task) throws ExecutorException {
        long bytes = task.resources().limits().memoryBytes();
        JsonObject memory = new JsonObject();
        if (bytes != 0) {
            if (bytes < LEAST_MEMORY) {
                throw Refusals.never("a memory limit of " + bytes + " bytes is below the minimum of 6 MiB");
            }
            memory.addProperty("limit", bytes);
        }
        long swap = task.resources().swapBytes().orElse(-1);
        if (bytes == 0 && swap >= 0) {
            throw Refusals.never("a limit of swap space needs a memory limit");
        }
        if (bytes != 0 && task.resources().swapBytes().isPresent()) {
            memory.addProperty("swap", swap < 0 ? -1 : bytes + swap);
        }
        long swappiness = task.resources().memorySwappiness().orElse(-1);
        if (swappiness >= 0) { // otherwise the engine's default, for which Podman accepts no number
            memory.addProperty("swappiness", swappiness);
        }
        if (!memory.isEmpty()) {
            resources.add("memory", memory);
        }
    }

    private static void addUlimits(JsonObject request, Workload workload) throws ExecutorException {
        JsonArray limits = new JsonArray();
        for (Workload.Ulimit ulimit : workload.ulimits()) {
            String name = ulimit.name().toLowerCase(Locale.ROOT);
            if (!ULIMIT.matcher(name).matches()) {
                throw Refusals.never("ulimit '" + ulimit.name() + "' is invalid");
            }
            JsonObject limit = new JsonObject();
            limit.addProperty("type", name);
            limit.addProperty("soft", value(ulimit.soft()));
            limit.addProperty("hard", value(ulimit.hard()));
            limits.add(limit);
        }
        if (!limits.isEmpty()) {
            request.add("r_limits", limits);
        }
    }

    private static BigInteger value(long limit) {
        return limit < 0 ? UNLIMITED : BigInteger.valueOf(limit);
    }
}
