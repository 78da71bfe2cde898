package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import java.util.Locale;

/**
 * Detects limits that this node cannot enforce: Podman creates the container without them, and adds a warning at best.
 */
final class DiscardedLimits {

    private DiscardedLimits() {}

    /** Refuses limits that Podman would ignore without a warning. */
    static void check(PodmanApi api, ExecutorTask task) throws ExecutorException, InterruptedException {
        if (task.resources().memorySwappiness().orElse(-1) < 0) {
            return;
        }
        JsonObject machine = Json.object(api.info().get(), "host");
        if (Json.text(machine, "cgroupVersion").equals("v2")) {
            throw Refusals.never("this node cannot enforce the limits of task " + task.id()
                    + ": cgroup v2 has no memory swappiness");
        }
    }

    /**
     * Refuses limits that Podman has ignored.
     *
     * @param created the response to the request that created the container
     */
    static void check(JsonObject created, ExecutorTask task) throws ExecutorException {
        for (String warning : Json.texts(created, "Warnings")) {
            if (concerns(warning.toLowerCase(Locale.ROOT), task)) {
                throw Refusals.never("this node cannot enforce the limits of task " + task.id() + ": " + warning);
            }
        }
    }

    private static boolean concerns(String warning, ExecutorTask task) {
        if (warning.contains("without swap")) { // this warning follows every memory limit
            return task.resources().swapBytes().orElse(-1) >= 0;
        }
        boolean processes = task.workload().pidsLimit() > 0;
        if (warning.contains("pids limit")) { // this warning appears even if the request says "no limit"
            return processes;
        }
        boolean limited = processes
                || task.resources().limits().memoryBytes() > 0
                || task.resources().limits().nanoCpus() > 0
                || task.resources().memorySwappiness().orElse(-1) >= 0;
        return limited && (warning.contains("discarded") || warning.contains("ignored"));
    }
}
