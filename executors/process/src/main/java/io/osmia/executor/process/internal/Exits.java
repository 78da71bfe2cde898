package io.osmia.executor.process.internal;

import io.osmia.api.executor.Health;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.shared.HealthOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The exits of tasks, with the reason if the machine knows it.
 *
 * @param files contain the exit statuses from the supervisors
 * @param cgroups know which processes were killed because of a memory limit
 */
record Exits(TaskFiles files, Cgroups cgroups) {

    private static final int KILLED = 137;

    /** The exit of the task; empty when there is no status yet. */
    Optional<TaskExit> of(String taskId) throws IOException {
        Optional<TaskExit> exit = files.exit(taskId);
        if (exit.isPresent() && exit.get().code().orElse(0) == KILLED && cgroups.ranOutOfMemory(taskId)) {
            return Optional.of(new TaskExit(exit.get().code(), TaskExit.OUT_OF_MEMORY, exit.get().at()));
        }
        if (exit.isPresent() && files.health(taskId) == Health.UNHEALTHY) {
            return Optional.of(new TaskExit(OptionalInt.empty(),
                    TaskExit.UNHEALTHY + HealthOutput.suffix(files.healthOutput(taskId)), exit.get().at()));
        }
        return exit;
    }
}
