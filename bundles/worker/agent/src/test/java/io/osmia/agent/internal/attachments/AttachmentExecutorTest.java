package io.osmia.agent.internal.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.agent.internal.task.TaskMapping;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OtherContainers;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A local process stands in for a container. It shares the test's network namespace, like a container in the host
 * network.
 */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
class AttachmentExecutorTest {

    @TempDir
    private Path dir;

    private Process program;
    private Path names;
    private Path namespace;
    private ExecutorTask task;
    private final List<OtherContainers> engines = new ArrayList<>();
    private final AttachmentExecutor guests = new AttachmentExecutor("1", () -> engines);

    @BeforeEach
    void aContainerRuns() throws Exception {
        program = new ProcessBuilder("cat").start();
        names = Files.writeString(dir.resolve("resolv.conf"), "nameserver 127.0.0.11\n");
        engines.add(name -> Optional.of(name)
                .filter(asked -> asked.equals("client") && program.isAlive())
                .map(found -> new OtherContainers.Running(program.pid(), names.toString())));
        namespace = Files.createSymbolicLink(
                dir.resolve("osm-t-a1"), Path.of("/proc", Long.toString(ProcessHandle.current().pid()), "ns", "net"));
        Path conf = Files.writeString(dir.resolve("osm-t-a1.conf"), "nameserver 10.0.0.2\n");
        task = task("client").with(new TaskNetwork(namespace.toString(), conf.toString()));
    }

    @AfterEach
    void end() {
        program.destroyForcibly();
    }

    private static ExecutorTask task(String container) throws ExecutorException {
        Task.Builder task = Task.newBuilder().setId("a1");
        task.getSpecBuilder().getAttachmentBuilder().setContainerId(container);
        return TaskMapping.task(task.build(), TaskMapping.container(task.build()), "n1");
    }

    private TaskHandle handle() {
        return guests.handle(task, "digest");
    }

    private TaskController controller() {
        return guests.controller(task, handle());
    }

    private String names() throws IOException {
        return Files.readString(names);
    }

    @Test
    @DisplayName("rule 6.14.8")
    void aContainerAsksTheNameServersOfItsNetworkWhileItIsConnected() throws Exception {
        assertThat(guests.recover(handle())).isEqualTo(new Recovery.Prepared());
        controller().start();
        assertThat(names()).isEqualTo("nameserver 10.0.0.2\n");
        assertThat(controller().status().pid()).hasValue(program.pid());
        controller().shutdown();
        assertThat(names()).isEqualTo("nameserver 127.0.0.11\n");
        assertThat(program.isAlive()).isTrue();
        controller().remove();
    }

    @Test
    void anotherAgentFindsTheContainerAgainWithoutItsEngine() throws Exception {
        controller().start();
        engines.clear();
        assertThat(guests.describe().available()).isFalse();
        assertThat(guests.recover(handle())).isEqualTo(new Recovery.Starting());
        Files.writeString(names, "nameserver 127.0.0.11\n"); // as if the first agent had ended too early
        controller().start();
        assertThat(names()).isEqualTo("nameserver 10.0.0.2\n");
        controller().shutdown();
        assertThat(names()).isEqualTo("nameserver 127.0.0.11\n");
    }

    @Test
    @DisplayName("rule 6.14.8")
    void theConnectionEndsWithTheContainer() throws Exception {
        controller().start();
        program.destroyForcibly().waitFor();
        assertThat(guests.recover(handle())).isInstanceOf(Recovery.Exited.class);
        assertThat(controller().await().code()).isEqualTo(OptionalInt.of(0));
        assertThat(names()).isEqualTo("nameserver 127.0.0.11\n");
    }

    @Test
    void whatSomebodyElseHasWrittenMeanwhileStays() throws Exception {
        controller().start();
        Files.writeString(names, "nameserver 9.9.9.9\n");
        controller().shutdown();
        assertThat(names()).isEqualTo("nameserver 9.9.9.9\n");
    }

    @Test
    void aContainerThatCannotBeConnectedIsRefusedWithTheReason() throws Exception {
        assertThatThrownBy(() -> controller().prepare())
                .hasMessageContaining("container client has no network of its own")
                .isInstanceOfSatisfying(ExecutorException.class, refused -> assertThat(refused.temporary()).isFalse());
        task = task("nobody").with(task.network());
        assertThatThrownBy(() -> controller().prepare()).hasMessage("no container nobody runs on this node");
        engines.clear();
        assertThatThrownBy(() -> controller().prepare())
                .isInstanceOfSatisfying(ExecutorException.class, refused -> assertThat(refused.temporary()).isTrue());
    }
}
