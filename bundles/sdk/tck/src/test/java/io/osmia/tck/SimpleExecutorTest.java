package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.SimpleExecutor;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An executor on {@link SimpleExecutor} fulfils the contract. */
class SimpleExecutorTest extends ExecutorTck {

    @TempDir
    Path folder;

    private final ProgramExecutor.Backend backend = new ProgramExecutor.Backend();

    @Override
    protected Executor open(String nodeId) {
        return new ProgramExecutor(backend, folder);
    }

    @Override
    protected Workload workload(List<String> command) {
        return Workload.builder("program").command(command).build();
    }

    @Override
    protected Map<Feature, String> leftOut() {
        return Stream.of(Feature.IMAGES, Feature.MOUNTS, Feature.PORTS, Feature.HEALTH, Feature.MEMORY_LIMIT,
                Feature.MEMORY_MINIMUM, Feature.OUTPUT_TIMES, Feature.STATISTICS, Feature.EXEC, Feature.SIGNALS,
                Feature.FORMER_HANDLES)
                .collect(Collectors.toMap(feature -> feature, feature -> "the base class has no part in it"));
    }

    @Override
    protected void takeBackendAway() {
        backend.away = true;
    }

    @Override
    protected void bringBackendBack() {
        backend.away = false;
    }

    @Test
    void aStoppedTaskHasItsOutputUntilItIsRemoved() throws Exception {
        ExecutorTask task = bench().task(Program.runs());
        TaskController controller = bench().ready(task);
        controller.shutdown();
        assertThat(bench().text(task)).containsExactly("ready");
        controller.remove();
        try (Stream<Path> left = Files.walk(folder)) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void aSubclassAndATaskOfTheFirstReleaseGoOnWorking() throws Exception {
        ExecutorTask task = bench().task(Program.runs());
        Path state =
                Files.writeString(Files.createDirectory(folder.resolve(task.nodeId())).resolve(task.id()), "RUNNING");
        TaskController controller = bench().controller(new ForgetsAtStop(folder), task);
        assertThat(controller.status().startedAt()).isEqualTo(Files.getLastModifiedTime(state).toInstant());
        controller.shutdown();
        assertThat(controller.await().code()).isEmpty();
        controller.remove();
        assertThat(state).doesNotExist();
    }

    /** Removes all traces in {@code stop}, including the exit code. */
    private static final class ForgetsAtStop extends SimpleExecutor {

        private boolean stopped;

        ForgetsAtStop(Path folder) {
            super(ExecutorDescription.builder("program", "0.1.0").build(), folder);
        }

        @Override
        protected void start(ExecutorTask task) {
            throw new AssertionError("the task runs already");
        }

        @Override
        protected Optional<TaskExit> exit(String taskId) throws ExecutorException {
            if (stopped) {
                throw ExecutorException.temporary("the files of " + taskId + " are missing");
            }
            return Optional.empty();
        }

        @Override
        protected void stop(String taskId, Duration grace) {
            stopped = true;
        }
    }
}
