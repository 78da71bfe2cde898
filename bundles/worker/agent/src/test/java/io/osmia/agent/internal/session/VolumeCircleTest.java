package io.osmia.agent.internal.session;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.task.FakeExecutor;
import io.osmia.agent.internal.task.FakeMachine;
import io.osmia.agent.internal.task.Tasks;
import io.osmia.agent.internal.volumes.NodeVolumes;
import io.osmia.csi.StorageDrivers;
import io.osmia.csivolumes.internal.VolumesComponent;
import io.osmia.dispatcher.internal.DispatcherComponent;
import io.osmia.engines.FolderDriver;
import io.osmia.engines.FolderDriver.Ability;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.secrets.SecretValues;
import io.osmia.store.By;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumePublishStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import static io.osmia.settings.node.NodeSetting.HOSTNAME;
import static io.osmia.settings.node.NodeSetting.STATE_DIR;
import static org.assertj.core.api.Assertions.assertThat;

/** The life cycle of a volume through driver, leader, dispatcher and agent. */
class VolumeCircleTest {

    private static final long TERM = 3;
    private static final String ADDRESS = "127.0.0.1:4242";

    @TempDir
    Path folder;

    private final LocalStore store = new LocalStore(Instant::now);
    private final AtomicLong ids = new AtomicLong();
    private final FakeMachine machine = new FakeMachine();
    private final String server = "volume-circle-" + System.nanoTime();
    private FolderDriver driver;
    private StorageDrivers drivers;
    private VolumesComponent leader;
    private DispatcherComponent dispatcher;
    private Server listener;
    private NodeVolumes volumes;
    private Agent agent;

    @BeforeEach
    void begin() throws IOException {
        driver = new FolderDriver(
                StorageDrivers.folder(folder).resolve("folders.sock"),
                folder.resolve("data"),
                "me-csi",
                Set.of(Ability.CONTROLLER, Ability.PUBLISH, Ability.STAGE));
        store.update(TERM, tx -> tx.create(Table.NODES, Node.newBuilder().setId("me").build()));
        leader = new VolumesComponent(() -> TERM, store, Instant::now,
                Map.of(STATE_DIR, folder.toString(), HOSTNAME, "host")::get);
        dispatcher = new DispatcherComponent(
                () -> TERM, store, Instant::now, () -> "session" + ids.incrementAndGet(), new Alone(),
                new FakeNode("me"), _ -> folder.toString(), SecretValues.NONE);
        listener = InProcessServerBuilder.forName(server)
                .directExecutor()
                .addService(ServerInterceptors.intercept(dispatcher.bindService(), new CallerIsMe()))
                .build()
                .start();
        drivers = new StorageDrivers(StorageDrivers.folder(folder));
        startNode();
    }

    private void startNode() throws IOException {
        ExecutorRegistry executors = new ExecutorRegistry();
        TaskHost host = new TaskHost(executors);
        executors.add(new FakeExecutor(machine, "1"));
        volumes = new NodeVolumes(folder.resolve("volumes"), drivers, () -> agent.descriptionMayDiffer());
        host.use(volumes);
        agent = new Agent(
                "me",
                new FakeRemotes(),
                Journals.in(folder.resolve("tasks")),
                host,
                new NodeDescriber("host", "0.1.0", Resources.getDefaultInstance(), new FakeNode("me"), host),
                (address, name) -> InProcessChannelBuilder.forName(server).directExecutor().build(),
                why -> {},
                Instant::now,
                new SplittableRandom(1));
        agent.managerHere(ADDRESS);
        agent.start();
        volumes.start();
    }

    private void stopNode() {
        agent.close();
        volumes.close();
    }

    @AfterEach
    void end() throws Exception {
        stopNode();
        drivers.close();
        dispatcher.stop();
        listener.shutdownNow();
        listener.awaitTermination(5, TimeUnit.SECONDS);
        leader.close();
        store.close();
        driver.close();
    }

    private static final class Alone implements Membership {
        @Override
        public List<Member> members() {
            return List.of(new Member(1, "me", ADDRESS, "", true, true));
        }

        @Override
        public Registration onChange(Runnable change) {
            return () -> {};
        }
    }

    private static final class CallerIsMe implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Caller me = new Caller("me", "swarm-manager", "cluster", "127.0.0.1:5", false);
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, me), call, headers, next);
        }
    }

    private void await(String what, Predicate<View> expected) throws InterruptedException {
        try (Subscription subscription = store.subscribe("test", 10_000)) {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            View view = subscription.start();
            while (!expected.test(view)) {
                assertThat(System.nanoTime())
                        .as("%s did not happen: %s", what, view.find(Table.VOLUMES, By.ALL))
                        .isLessThan(deadline);
                subscription.poll(Duration.ofSeconds(1));
                view = store.view();
            }
        }
    }

    /** Creates a volume and a task that uses it, and waits until the task runs. */
    private void runWithVolume() throws InterruptedException {
        Volume.Builder volume = Volume.newBuilder().setId("v1");
        volume.getSpecBuilder().getAnnotationsBuilder().setName("data");
        volume.getSpecBuilder().getDriverBuilder().setName("folders");
        volume.getSpecBuilder().getAccessModeBuilder().getMountBuilder();
        store.update(TERM, tx -> tx.create(Table.VOLUMES, volume.build()));
        await("creation", view -> view.get(Table.VOLUMES, "v1").getVolumeInfo().getVolumeId().equals("data-v1"));

        runTask("t");
    }

    private void runTask(String id) throws InterruptedException {
        Task.Builder task = Tasks.task(id, TaskState.RUNNING).toBuilder();
        task.addVolumesBuilder().setId("v1").setSource("data").setTarget("/data");
        store.update(TERM, tx -> tx.create(Table.TASKS, task.build()));
        await("task " + id, view -> view.get(Table.TASKS, id).getStatus().getState() == TaskState.RUNNING);
    }

    @Test
    void aTaskThatComesAfterARestartUsesAVolumeThatIsThere() throws Exception {
        runWithVolume();
        stopNode();
        startNode();
        runTask("t2");
        assertThat(driver.calls()).containsOnlyOnce("ControllerPublishVolume data-v1 me-csi");
    }

    @Test
    void aVolumeIsMadeMountedGivenUpAndDeleted() throws Exception {
        runWithVolume();
        assertThat(store.view().get(Table.VOLUMES, "v1").getPublishStatus(0).getState()).isEqualTo(State.PUBLISHED);
        assertThat(Files.isSymbolicLink(folder.resolve("volumes/v1/published"))).isTrue();

        store.update(TERM, tx -> tx.update(
                Table.TASKS, tx.get(Table.TASKS, "t").toBuilder().setDesiredState(TaskState.SHUTDOWN).build()));
        await("farewell", view -> view.get(Table.VOLUMES, "v1").getPublishStatusCount() == 0
                && view.get(Table.TASKS, "t").getStatus().getState() == TaskState.SHUTDOWN);
        assertThat(driver.nodesOf("data-v1")).isEmpty();
        assertThat(folder.resolve("volumes/v1")).doesNotExist();

        store.update(TERM, tx -> tx.update(
                Table.VOLUMES, tx.get(Table.VOLUMES, "v1").toBuilder().setPendingDelete(true).build()));
        await("deletion", view -> view.get(Table.VOLUMES, "v1") == null);
        assertThat(driver.calls())
                .containsExactly(
                        "CreateVolume data-v1",
                        "ControllerPublishVolume data-v1 me-csi",
                        "NodeStageVolume data-v1",
                        "NodePublishVolume data-v1",
                        "NodeUnpublishVolume data-v1",
                        "NodeUnstageVolume data-v1",
                        "ControllerUnpublishVolume data-v1 me-csi",
                        "DeleteVolume data-v1");
    }
}
