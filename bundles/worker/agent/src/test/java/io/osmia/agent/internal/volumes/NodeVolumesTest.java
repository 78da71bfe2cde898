package io.osmia.agent.internal.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Status;
import io.osmia.agent.internal.task.TaskMapping;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.csi.StorageDrivers;
import io.osmia.engines.FolderDriver;
import io.osmia.engines.FolderDriver.Ability;
import io.osmia.engines.Wanted;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.VolumeAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 9.7.8, with a driver behind a real socket. */
class NodeVolumesTest {

    private static final Task TASK = task("t1");

    @TempDir
    Path folder;

    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Set<String> ended = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> left = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> described = new LinkedBlockingQueue<>();
    private FolderDriver driver;
    private StorageDrivers drivers;
    private NodeVolumes volumes;
    private boolean mounts;

    @BeforeEach
    void begin() throws IOException {
        driver = new FolderDriver(
                folder.resolve("csi/folders.sock"), folder.resolve("data"), "me-csi", Set.of(Ability.STAGE));
        Files.createDirectories(folder.resolve("data/data"));
        drivers = new StorageDrivers(folder.resolve("csi"));
        volumes = volumes();
    }

    private NodeVolumes volumes() {
        NodeVolumes made = new NodeVolumes(folder.resolve("volumes"), drivers, () -> described.add("again"));
        made.within(new VolumeUsers() {
            @Override
            public Optional<String> secret(String id) {
                return Optional.of("hush");
            }

            @Override
            public boolean hasEnded(String taskId) {
                return ended.contains(taskId);
            }

            @Override
            public List<String> runningWith(String volumeId) {
                return List.copyOf(running);
            }
        });
        made.report(left::add);
        return made;
    }

    @AfterEach
    void end() throws IOException {
        volumes.close();
        drivers.close();
        driver.close();
        if (mounts) {
            FolderDriver.unmount(published());
            FolderDriver.unmount(staged());
        }
    }

    private Path published() {
        return folder.resolve("volumes/v1/published");
    }

    private Path staged() {
        return folder.resolve("volumes/v1/staged");
    }

    /** Has the driver make real mounts, and publishes a volume with a file for the first task. */
    private void mountForFirstTask() throws Exception {
        Wanted.root();
        mounts = true;
        driver.close();
        driver = new FolderDriver(
                folder.resolve("csi/folders.sock"), folder.resolve("data"), "me-csi",
                Set.of(Ability.STAGE, Ability.MOUNT));
        Files.writeString(folder.resolve("data/data/file"), "content");
        publish();
        prepare(TASK);
    }

    private static Task task(String id) {
        Task.Builder task = Task.newBuilder().setId(id);
        task.addVolumesBuilder().setId("v1").setSource("data").setTarget("/data");
        return task.build();
    }

    private static AssignmentChange change(AssignmentAction action) {
        VolumeAssignment.Builder volume = VolumeAssignment.newBuilder().setId("v1").setVolumeId("data");
        volume.getDriverBuilder().setName("folders");
        volume.getAccessModeBuilder().getMountBuilder();
        volume.addSecretsBuilder().setKey("password").setSecret("s1");
        AssignmentChange.Builder change = AssignmentChange.newBuilder().setAction(action);
        change.getAssignmentBuilder().setVolume(volume);
        return change.build();
    }

    private void publish() {
        volumes.assign(List.of(change(AssignmentAction.UPDATE)), false);
    }

    private void takeBack() {
        volumes.assign(List.of(change(AssignmentAction.REMOVE)), false);
    }

    /** Asks again while the driver is at work, as the agent does: one call waits only ten seconds. */
    private void prepare(Task task) {
        Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1))
                .ignoreExceptionsMatching(
                        e -> e instanceof ExecutorException && e.toString().endsWith("still publishes it"))
                .untilAsserted(() -> volumes.prepare(task));
    }

    private void awaitFarewell() throws InterruptedException {
        assertThat(left.poll(60, TimeUnit.SECONDS)).isEqualTo("v1");
    }

    @Test
    void aTaskFindsTheVolumeInAFolder() throws Exception {
        Files.writeString(folder.resolve("data/data/file"), "content");
        publish();
        prepare(TASK);
        ContainerSpec.Builder container = ContainerSpec.newBuilder();
        container.addMountsBuilder()
                .setType(io.osmia.wire.swarmkit.Mount.Type.CLUSTER)
                .setSource("data")
                .setTarget("/data")
                .setReadonly(true);
        ExecutorTask mapped = volumes.with(TASK, TaskMapping.task(TASK, container.build(), "me"));
        Mount mount = mapped.workload().mounts().getFirst();
        assertThat(mount.type()).isEqualTo(Mount.Type.BIND);
        assertThat(mount.readOnly()).isTrue();
        assertThat(mount.target()).isEqualTo("/data");
        assertThat(Path.of(mount.source(), "file")).hasContent("content");
        Task stranger = Task.newBuilder().setId("t2").build();
        assertThatThrownBy(() -> volumes.with(stranger, TaskMapping.task(stranger, container.build(), "me")))
                .isInstanceOf(ExecutorException.class)
                .hasMessage("task not authorized to access volume data");
    }

    @Test
    void aVolumeStaysUntilItsLastTaskHasEnded() throws Exception {
        publish();
        prepare(TASK);
        prepare(task("t2"));
        running.add("t0");
        takeBack();
        volumes.release("t1");
        ended.add("t2");
        assertThat(left.poll(50, TimeUnit.MILLISECONDS)).isNull();
        running.clear();
        awaitFarewell();
        assertThat(driver.calls())
                .containsExactly(
                        "NodeStageVolume data", "NodePublishVolume data", "NodeStageVolume data",
                        "NodePublishVolume data", "NodeUnpublishVolume data", "NodeUnstageVolume data");
        assertThat(folder.resolve("volumes/v1")).doesNotExist();
        assertThat(folder.resolve("data/data")).isDirectory();
    }

    @Test
    void whatFailsIsTriedAgain() throws Exception {
        driver.fail("NodeStageVolume", Status.INTERNAL);
        driver.fail("NodePublishVolume", Status.UNAVAILABLE);
        driver.fail("NodeUnpublishVolume", Status.INTERNAL, Status.NOT_FOUND);
        publish();
        prepare(TASK);
        volumes.release("t1");
        takeBack();
        awaitFarewell();
        assertThat(driver.calls()).filteredOn(call -> call.startsWith("NodePublishVolume")).hasSize(2);
    }

    @Test
    void aRestartedAgentGoesOnWhereTheFormerStopped() throws Exception {
        publish();
        prepare(TASK);
        volumes.close();
        volumes = volumes();
        publish();
        prepare(TASK);
        volumes.close();
        volumes = volumes();
        takeBack();
        awaitFarewell();
        assertThat(folder.resolve("volumes/v1")).doesNotExist();
    }

    @Test
    void aCompleteListTakesTheOthersBack() throws Exception {
        publish();
        prepare(TASK);
        volumes.release("t1");
        volumes.assign(List.of(), true);
        awaitFarewell();
    }

    @Test
    void aNodeThatLeavesGivesItsVolumesUp() throws Exception {
        publish();
        prepare(TASK);
        volumes.release("t1");
        volumes.leave();
        assertThat(left).containsExactly("v1");
    }

    @Test
    void driversSayHowTheySeeTheNode() throws Exception {
        volumes.start();
        assertThat(described.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(volumes.describe())
                .containsExactly(NodeCSIInfo.newBuilder().setPluginName("folders").setNodeId("me-csi").build());
    }

    @Test
    void aLostLinkIsMadeAgainForTheNextTask() throws Exception {
        publish();
        prepare(TASK);
        Files.delete(published());
        prepare(task("t2"));
        assertThat(published()).isSymbolicLink();
    }

    @Test
    void aLostMountThatItsDriverConfirmsIsMadeAgainWithoutUnstagingUnderARunningTask() throws Exception {
        mountForFirstTask();
        running.add("t1");
        FolderDriver.unmount(published());
        prepare(task("t2"));
        assertThat(published().resolve("file")).hasContent("content");
        assertThat(driver.calls()).doesNotContain("NodeUnstageVolume data");
    }

    @Test
    void aTaskDoesNotStartOnAMountThatWasLostAfterItsPreparation() throws Exception {
        mountForFirstTask();
        running.add("t1");
        FolderDriver.unmount(published());
        FolderDriver.unmount(staged());
        assertThatThrownBy(() -> volumes.prepare(TASK))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue())
                .hasMessage("waits for volume data (v1): its mount was lost and is made again");
        prepare(TASK);
        assertThat(published().resolve("file")).hasContent("content");
    }

    @Test
    void aBindMountOfTheEmptyStagingFolderDoesNotCountAsTheVolume() throws Exception {
        mountForFirstTask();
        FolderDriver.unmount(published());
        FolderDriver.unmount(staged());
        VolumeFolders folders = new VolumeFolders(folder.resolve("volumes"), drivers);
        VolumeAssignment volume = change(AssignmentAction.UPDATE).getAssignment().getVolume();
        assertThatThrownBy(() -> folders.publish(volume, Map.of(), true))
                .hasMessageContainingAll("the volume is not mounted at", "stop the other tasks");
        folders.publish(volume, Map.of(), false);
        assertThat(published().resolve("file")).hasContent("content");
    }

    @Test
    void aDriverHasMinutesToMountAVolume() throws Exception {
        publish();
        prepare(TASK);
        assertThat(driver.timeLimits().get("NodeStageVolume data")).isGreaterThan(Duration.ofMinutes(2));
    }
}
