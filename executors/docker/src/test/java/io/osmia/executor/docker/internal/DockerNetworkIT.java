package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import com.fasterxml.jackson.databind.JsonNode;
import io.osmia.api.executor.Dns;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.NamespaceAtStart;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.engines.NetworkNamespace;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.TaskGate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks with a network, with a real engine. */
@Timeout(120)
@Tag("engine")
class DockerNetworkIT {

    private static final String TELL_ADDRESSES = "ip -o -4 addr | awk '{print $2, $4}'; ";

    @TempDir
    private static Path folder;

    private static PrivateDocker engine;
    private DockerExecutor executor;

    @BeforeAll
    static void startEngine() throws Exception {
        engine = PrivateDocker.start();
        Files.writeString(folder.resolve("r"), "nameserver 10.77.0.1\noptions ndots:0\n");
    }

    @AfterAll
    static void stopEngine() throws Exception {
        if (engine != null) {
            engine.close();
        }
    }

    @BeforeEach
    void attach() {
        attach(engine);
    }

    private void attach(PrivateDocker to) {
        executor = new DockerExecutor(TestSettings.of(to.host()), "1.0.0");
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> executor.describe().available());
    }

    @AfterEach
    void detach() {
        executor.detach();
    }

    private static ExecutorTask task(String line) {
        return Tasks.shell(line).with(new TaskNetwork("/run/netns/unused", folder.resolve("r").toString()));
    }

    private TaskHandle handle(ExecutorTask task) throws ExecutorException {
        return executor.handle(task, "digest");
    }

    private TaskController controller(ExecutorTask task) throws ExecutorException {
        return executor.controller(task, handle(task));
    }

    private long holder(ExecutorTask task) throws Exception {
        return ((OwnNamespace) controller(task)).namespaceHolder();
    }

    /** Starts the task as a node does, with the network interface added between preparation and start. */
    private void start(ExecutorTask task, String address) throws Exception {
        NamespaceAtStart controller = (NamespaceAtStart) controller(task);
        assertThat(controller.connectsAtStart()).isEqualTo(engine.hasCdi());
        if (engine.hasCdi()) {
            controller.start(
                    pid -> assertThatCode(() -> NetworkNamespace.of(pid, address).close()).doesNotThrowAnyException());
            return;
        }
        try (NetworkNamespace namespace = NetworkNamespace.of(holder(task), address)) {
            assertThat(namespace.path()).exists();
            controller(task).start();
        }
    }

    private List<String> output(ExecutorTask task) throws Exception {
        List<String> lines = new ArrayList<>();
        executor.read(handle(task), OutputRequest.ALL, line -> lines.add(
                new String(line.data(), StandardCharsets.UTF_8)));
        return lines;
    }

    /** Names of the containers that the engine has for the task. */
    private static List<String> containers(ExecutorTask task) throws Exception {
        List<String> names = new ArrayList<>();
        for (JsonNode container : Engine.JSON.readTree(engine.get("/containers/json?all=1"))) {
            if (Query.name(container).startsWith(task.name())) {
                names.add(Query.name(container));
            }
        }
        return names;
    }

    @Test
    void theContainerHasTheInterfaceFromItsFirstInstructionOn() throws Exception {
        ExecutorTask plain = task(TELL_ADDRESSES + """
                cat /etc/resolv.conf; (: >/etc/resolv.conf) 2>/dev/null || echo read-only
                hostname; grep 10.1.2.3 /etc/hosts; cat /proc/sys/net/core/somaxconn""");
        ExecutorTask task = plain.with(plain.workload().toBuilder()
                .labels(Map.of(Labels.PAUSES_FOR, "forged")).hostname("inside").hosts(List.of("10.1.2.3 a"))
                .sysctls(Map.of("net.core.somaxconn", "77"))
                .dns(new Dns(List.of("1.1.1.1"), List.of(), List.of())).build());
        controller(task).prepare();
        start(task, "10.77.0.2/24");
        assertThat(controller(task).await().code()).hasValue(0);
        assertThat(output(task)).containsExactly(
                "lo 127.0.0.1/8", "eth0 10.77.0.2/24", "nameserver 10.77.0.1", "options ndots:0", "read-only", "inside",
                "10.1.2.3\ta", "77");
        assertThat(containers(task)).hasSize(engine.hasCdi() ? 1 : 2);
        assertThat(executor.list(Tasks.NODE)).containsExactly(handle(task));
        controller(task).remove();
        assertThat(containers(task)).isEmpty();
    }

    @Test
    void theNamespaceOutlivesExecutorAndEngineAndGoesWithTheTask() throws Exception {
        assumeFalse(engine.hasCdi(), "this engine needs no pause container");
        ExecutorTask task = task(TaskGate.AWAIT + "; " + TELL_ADDRESSES);
        controller(task).prepare();
        start(task, "10.77.0.3/24");
        long holder = holder(task);
        ProcessHandle process = ProcessHandle.of(holder).orElseThrow();
        executor.detach();
        engine.kill();
        engine.run();
        attach();
        assertThat(holder(task)).isEqualTo(holder);
        assertThat(executor.recover(handle(task))).isEqualTo(new Recovery.Running());
        ExecRequest go = new ExecRequest(TaskGate.OPEN, List.of(), "", "", false, false, 0, 0);
        try (var session = executor.exec(handle(task), go)) {
            assertThat(session.await()).isZero();
        }
        assertThat(controller(task).await().code()).hasValue(0);
        assertThat(output(task)).containsExactly("lo 127.0.0.1/8", "eth0 10.77.0.3/24");
        assertThat(process.isAlive()).isTrue();
        controller(task).remove();
        assertThat(process.isAlive()).isFalse();
        assertThat(containers(task)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNamespaceThatIsLostBeforeTheStartIsMadeAnew(boolean deleted) throws Exception {
        assumeFalse(engine.hasCdi(), "this engine needs no pause container");
        ExecutorTask task = task(TELL_ADDRESSES);
        controller(task).prepare();
        ProcessHandle first = ProcessHandle.of(holder(task)).orElseThrow();
        if (deleted) {
            engine.delete("/containers/" + PauseContainer.name(task.name()) + "?force=1");
        } else {
            engine.post("/containers/" + PauseContainer.name(task.name()) + "/kill", "");
        }
        Awaitility.await().until(() -> !first.isAlive());
        assertThatThrownBy(() -> controller(task).start())
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue())
                .hasMessageContaining("network namespace");
        start(task, "10.77.0.4/24");
        assertThat(controller(task).await().code()).hasValue(0);
        assertThat(output(task)).containsExactly("lo 127.0.0.1/8", "eth0 10.77.0.4/24");
        controller(task).remove();
        assertThat(containers(task)).isEmpty();
    }

    @Test
    void aRunningTaskGetsNoSecondNamespace() throws Exception {
        assumeFalse(engine.hasCdi(), "this engine needs no pause container");
        ExecutorTask task = task("sleep 100");
        controller(task).prepare();
        start(task, "10.77.0.5/24");
        engine.delete("/containers/" + PauseContainer.name(task.name()) + "?force=1");
        assertThatThrownBy(() -> holder(task))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContaining("has ended");
        controller(task).remove();
        assertThat(containers(task)).isEmpty();
    }

    @Test
    void whatIsLeftOfARemovalIsListedAndRemoved() throws Exception {
        ExecutorTask task = task("sleep 100");
        controller(task).prepare();
        holder(task);
        engine.delete("/containers/" + task.name() + "?force=1");
        assertThat(executor.list(Tasks.NODE)).containsExactly(handle(task));
        assertThat(executor.recover(handle(task))).isEqualTo(new Recovery.Gone());
        // The agent does not know the networks of a task that it only removes.
        executor.controller(task.with(TaskNetwork.NONE), handle(task)).remove();
        assertThat(containers(task)).isEmpty();
    }

    @Test
    void aRemovedTaskGetsNoNamespace() throws Exception {
        ExecutorTask task = task("sleep 100");
        assertThatThrownBy(() -> holder(task)).hasMessageContaining(DockerController.DESTROYED);
        assertThat(containers(task)).isEmpty();
    }

    @Test
    void withTheHookNoInstructionRunsUnlessTheNodeHasConnectedIt() throws Exception {
        assumeTrue(engine.hasCdi(), "the hook needs Docker 28.2");
        ExecutorTask task = task(TELL_ADDRESSES);
        controller(task).prepare();
        NamespaceAtStart controller = (NamespaceAtStart) controller(task);

        assertThatThrownBy(() -> engine.post("/containers/" + task.name() + "/start", ""))
                .hasMessageContaining(NetworkHook.REFUSAL);
        ExecutorException taken = ExecutorException.permanent("its port is taken");
        assertThatThrownBy(() -> controller.start(_ -> {
            throw taken;
        })).isSameAs(taken);
        // A swap of the executor interrupts the call. That closes the pipes, as the end of the node does.
        Thread caller = Thread.currentThread();
        assertThatThrownBy(() -> controller.start(_ -> {
            caller.interrupt();
            new CountDownLatch(1).await();
        })).isInstanceOf(InterruptedException.class);
        executor.detach();
        attach();
        assertThat(executor.recover(handle(task))).isEqualTo(new Recovery.Prepared());

        start(task, "10.77.0.6/24");
        assertThat(controller(task).await().code()).hasValue(0);
        assertThat(output(task)).containsExactly("lo 127.0.0.1/8", "eth0 10.77.0.6/24");
        controller(task).remove();
    }

    @Test
    void theHookWorksWithUserNamespaces() throws Exception {
        assumeTrue(engine.hasCdi(), "the hook needs Docker 28.2");
        executor.detach();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        try (PrivateDocker remapped = PrivateDocker.startRemapped()) {
            attach(remapped);
            ExecutorTask task = task(TELL_ADDRESSES);
            controller(task).prepare();
            start(task, "10.77.0.7/24");
            assertThat(controller(task).await().code()).hasValue(0);
            assertThat(output(task)).containsExactly("lo 127.0.0.1/8", "eth0 10.77.0.7/24");
        }
    }

    @Test
    void aPreparedTaskGetsAPauseContainerWhenTheEngineHasLostCdi() throws Exception {
        assumeTrue(engine.hasCdi(), "the hook needs Docker 28.2");
        ExecutorTask task = task(TELL_ADDRESSES);
        controller(task).prepare();
        executor.detach();
        engine.stop();
        engine.runWith("--feature=cdi=false");
        try {
            attach();
            assertThatThrownBy(() -> ((NamespaceAtStart) controller(task)).start(_ -> {}))
                    .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue());
            start(task, "10.77.0.8/24");
            assertThat(controller(task).await().code()).hasValue(0);
            assertThat(output(task)).contains("eth0 10.77.0.8/24");
            controller(task).remove();
        } finally {
            engine.stop();
            engine.run();
        }
    }
}
