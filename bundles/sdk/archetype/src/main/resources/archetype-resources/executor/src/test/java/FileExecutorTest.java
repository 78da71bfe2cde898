package ${package};

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskResources;
import io.osmia.api.executor.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The hand-over to the next version. An executor that runs programs has to pass all tests in osmia-tck: let this class
 * extend {@code ExecutorTck} as soon as yours does.
 */
class FileExecutorTest {

    private static final ExecutorTask TASK = new ExecutorTask(
            "task1", "web.1.task1", "service1", "web", "node1", 1, Map.of(), Map.of(),
            Workload.builder("${artifactId}/demo").build(), TaskResources.NONE, List.of(), Driver.NONE);

    @TempDir
    private Path folder;

    @Test
    void theNextVersionTakesOverWhatRuns() throws Exception {
        FileExecutor first = new FileExecutor(folder, "1.0.0");
        TaskHandle handle = first.handle(TASK, "digest");
        assertThat(first.recover(handle)).isEqualTo(new Recovery.Gone());
        TaskController controller = first.controller(TASK, handle);
        controller.prepare();
        controller.start();
        first.detach();
        assertThatThrownBy(controller::await).isInstanceOf(ExecutorException.class)
                .hasMessageContaining("was uninstalled or replaced");

        FileExecutor next = new FileExecutor(folder, "1.1.0");
        assertThat(next.recover(handle)).isEqualTo(new Recovery.Running());
        assertThat(next.list("node1")).extracting(TaskHandle::taskId).containsExactly("task1");
        assertThat(next.list("node2")).isEmpty();
        TaskController taken = next.controller(TASK, handle);
        taken.shutdown();
        assertThat(taken.await().code()).hasValue(0);
        taken.start();
        assertThat(next.recover(handle)).as("an ended workload never runs again").isInstanceOf(Recovery.Exited.class);
        taken.remove();
        assertThat(next.recover(handle)).isEqualTo(new Recovery.Gone());
    }

    @Test
    void aWorkloadEndsWithItsFile() throws Exception {
        FileExecutor executor = new FileExecutor(folder, "1.0.0");
        TaskController controller = executor.controller(TASK, executor.handle(TASK, "digest"));
        controller.prepare();
        controller.start();

        Files.delete(folder.resolve(TASK.id()));

        assertThat(controller.await()).isEqualTo(controller.await());
        assertThat(controller.await().code()).hasValue(0);
    }

    @Test
    void aHandleOfAnotherExecutorIsNotTrusted() {
        FileExecutor executor = new FileExecutor(folder, "1.0.0");
        TaskHandle strange = new TaskHandle("../task1", "", "${artifactId}", 1, new byte[] {'.', '.'});
        assertThat(executor.recover(strange)).isInstanceOf(Recovery.Unknown.class);
        assertThatThrownBy(() -> executor.controller(TASK, strange)).isInstanceOf(ExecutorException.class);
    }
}
