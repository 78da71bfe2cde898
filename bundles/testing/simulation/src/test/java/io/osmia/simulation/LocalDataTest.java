package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import io.osmia.api.notification.Problem;
import io.osmia.containers.internal.tasks.ContainerSync;
import io.osmia.localvolumes.internal.DataProblems;
import io.osmia.localvolumes.internal.ReportSync;
import io.osmia.localvolumes.internal.VolumeSlot;
import io.osmia.model.ContainerTasks;
import io.osmia.model.DataClaims;
import io.osmia.model.TaskFacts;
import io.osmia.model.VolumeWait;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.UnnamedVolume;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of local data when the store is older than the machines, and the problems that compare them. */
class LocalDataTest {

    private static final RecordKind<SlotVolumes> OLD_SLOTS =
            new RecordKind<>("osmia.slot-volumes", "local volumes of slots", SlotVolumes.getDefaultInstance());

    private final SimulatedCluster cluster = new SimulatedCluster(1);
    private final Users users = new Users(cluster);

    @BeforeEach
    void aDatabaseOnA() {
        users.join("a");
        users.create("db", "local-volume=data", "volume-policy=stay");
        settle();
        users.join("b");
        settle();
    }

    @Test
    void filesInAVolumeOfTheImageAreAProblemWhileTheNodeReportsThem() {
        NodeVolumeList clean = ReportedVolumes.REPORTS.get(cluster.view(), "a");
        write(tx -> ReportedVolumes.put(tx, "a",
                clean.toBuilder().addUnnamed(UnnamedVolume.newBuilder().setServiceId("db").setPath("/other")).build()));
        assertThat(new DataProblems(cluster.view()).all()).extracting(Problem::code).containsExactly("unnamed-volume");
        write(tx -> ReportedVolumes.put(tx, "a", clean));
        assertThat(new DataProblems(cluster.view()).all()).isEmpty();
    }

    @Test
    void theHomesOfAnEarlyReleaseGetRecordsAndNoTaskRestarts() {
        run("move db.1 b");
        String before = cluster.workloads("b").getFirst().getId();
        cluster.leaderFails();
        cluster.machines().forEach(machine -> machine.disk.unmark("data"));
        write(tx -> {
            removeAll(tx, DataRecord.COPIES);
            removeAll(tx, DataSlots.RECORDS);
            forgetContentVersion(tx);
            OLD_SLOTS.put(tx, "db.1", oldSlot().setNodeId("b").setSourceNodeId("a").build());
            ReportedVolumes.put(tx, "a", NodeVolumeList.newBuilder()
                    .addVolumes(NodeVolume.newBuilder().setName("data").setOutdated(true)).build());
        });
        settle();

        assertThat(cluster.workloads("b")).extracting(Task::getId).containsExactly(before);
        assertThat(OLD_SLOTS.keys(cluster.view())).isEmpty();
        assertThat(DataRecord.allCopies(cluster.view()))
                .extracting(Copy::nodeId, copy -> copy.stored().getFormer(), Copy::observed)
                .containsExactly(tuple("a", true, Evidence.MARKED), tuple("b", false, Evidence.MARKED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"move db.1 b", "restore db.1 b"})
    void aStateFromBeforeAMoveWaitsForTheNewerCopyAndFollowsIt(String command) {
        restoreTheClusterFromBefore(command);
        cluster.machine("b").start();
        settle();
        assertThat(cluster.workloads("b")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore db.1 a", "release db.1 a"})
    void theAdvisedCommandsEndTheWaitOnAStaleCopy(String command) {
        restoreTheClusterFromBefore("move db.1 b");
        run(command);
        assertThat(cluster.workloads("a")).hasSize(1);
    }

    private void restoreTheClusterFromBefore(String command) {
        View backup = cluster.view();
        run(command);
        users.set("db", "replicas=0");
        settle();
        cluster.machine("b").killMachine();
        write(tx -> {
            removeAll(tx, DataRecord.COPIES);
            removeAll(tx, ReportedVolumes.REPORTS);
            DataRecord.allCopies(backup)
                    .forEach(copy -> DataRecord.change(tx, "data", record -> record.put(copy)));
        });
        users.set("db", "replicas=1");
        settle();
        assertThat(cluster.view().find(Table.TASKS, By.node("a"))).filteredOn(TaskFacts::isAlive).singleElement()
                .extracting(task -> task.getStatus().getErr()).asString().contains("is a stale copy");
    }

    @Test
    void anExistingSplitIsAProblemUntilOneUserTakesTheOtherCopy() {
        users.create("app", "local-volume=data", "constraint=node.id==b", "volume-policy=disposable");
        settle();
        users.set("app", "constraint=", "volume-policy=");
        settle();
        assertThat(new DataProblems(cluster.view()).all()).extracting(Problem::code).containsExactly("volume-split");

        new DataCommands(cluster, users).run("release app.1 a");
        settle();
        assertThat(cluster.workloads("a")).hasSize(2);
        assertThat(new DataProblems(cluster.view()).all()).isEmpty();
        assertThat(new DataRecord(cluster.view(), "data").staleNodes()).containsExactly("b");
    }

    @Test
    void aNewServiceBeginsAnewOnlyWithoutItsFiles() {
        users.create("same", "local-volume=data");
        users.create("other", "local-volume=fresh");
        settle();
        assertThat(new VolumeSlot("same", 1).read(cluster.view()).getBeganAnew()).isFalse();
        assertThat(new VolumeSlot("other", 1).read(cluster.view()).getBeganAnew()).isTrue();
    }

    @Test
    void theRestoreOfASharedVolumeStartsNoOtherUserOnAnEmptyOne() {
        users.create("worker", "local-volume=data,queue", "volume-policy=stay");
        settle();
        cluster.machine("a").killMachine();
        settle();
        cluster.machine("b").disk.volume("queue");
        new DataCommands(cluster, users).run("restore db.1 b");
        settle();
        assertThat(cluster.workloads("b")).extracting(Task::getServiceId).containsExactly("db");
    }

    @ParameterizedTest
    @CsvSource({"b, data", "removed, data later"})
    void anOldSlotMissesOnlyTheVolumesThatItsFormerNodeMayHave(String former, String missed) {
        users.set("db", "local-volume=data,later");
        cluster.machine("b").disk.volume("data").add("rows");
        cluster.machine("b").reportVolumes();
        settle();
        cluster.leaderFails();
        write(tx -> {
            forgetContentVersion(tx);
            OLD_SLOTS.put(tx, "db.1", oldSlot().addVolumes("later").setNodeId("a").setLeftOnNodeId(former).build());
        });
        settle();
        assertThat(DataRecord.copiesOn(cluster.view(), former)).extracting(Copy::name)
                .containsExactly(missed.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore shop", "release db.1; release files.1 b"})
    void noTaskStartsOnAHalfRestoredStack(String advised) {
        breakARestoreOff();

        assertThat(reasons()).hasSize(2).allMatch(reason -> reason.contains("'osmia volume restore --overwrite shop'"));
        assertThat(users.attempt(() -> run("backup shop")).orElseThrow()).contains("only partly restored");

        List.of(advised.split("; ")).forEach(this::run);
        assertThat(cluster.workloads("a")).extracting(Task::getServiceId).containsExactly("db");
        assertThat(cluster.workloads("b")).extracting(Task::getServiceId).containsExactly("files");
    }

    @Test
    void noRestoreIsAdvisedForAVolumeThatHasNoWriterAnyMore() {
        users.create("reader", "local-volume=data:ro");
        breakARestoreOff();
        users.removeService("db");
        run("restore shop");

        assertThat(reasons()).singleElement().asString().contains("osmia.volumes=disposable")
                .doesNotContain("--overwrite");
        users.set("reader", "volume-policy=disposable");
        settle();
        assertThat(reasons()).isEmpty();
    }

    private void breakARestoreOff() {
        users.set("db", "stack=shop");
        users.create("files", "stack=shop", "local-volume=uploads", "constraint=node.id==b");
        settle();
        new DataCommands(cluster, users).run("restore shop");
        for (int left = 30_000; left > 0
                && !cluster.machine("a").disk.files("data").contains("an early backup"); left--) {
            cluster.run(Duration.ofMillis(1));
        }
        cluster.machine("b").killMachine();
        settle();
        cluster.machine("b").start();
        settle();
    }

    @Test
    void aNodeLearnsThatItsLastSlotHasLeftTheFormerEngine() {
        cluster.machine("a").disk.in("docker").copy(cluster.machine("a").disk, "data");
        cluster.machine("a").useEngine("docker");
        users.create("other", "local-volume=more", "constraint=node.id==a");
        settle();
        cluster.machine("a").useEngine("podman");
        settle();
        run("move db.1 a");
        assertThat(ReportSync.toTell(cluster.view(), "a")).extracting(LocalData::getSoleEngine).containsExactly(false);
        run("move other.1 a");
        assertThat(ReportSync.toTell(cluster.view(), "a")).extracting(LocalData::getSoleEngine).containsExactly(true,
                true);
    }

    @Test
    void theRecordOfAContainersVolumeOutlivesItsNode() {
        containerWritesOnB("seeded");
        users.removeNode("b");
        users.create("app", "local-volume=seeded", "volume-policy=stay");
        settle();
        assertThat(reasons()).singleElement().asString().contains("volume seeded on the removed node b");
    }

    @Test
    void theCopyOfAContainerIsAQuestionForTheNextDeployment() {
        users.removeService("db");
        containerWritesOnB("data");
        users.create("again", "name=db", "local-volume=data", "volume-policy=stay");
        settle();
        assertThat(reasons()).singleElement().asString().contains("conflicting copies");
    }

    @Test
    void aJobThatHasSharedAFolderWithoutARecordRunsAgain() {
        users.projectFolder("tools", "/files");
        users.create("job", "compose=tools", "completions=1", "image=finishing", "local-volume=/files",
                "volume-policy=stay");
        settle();
        users.create("web", "local-volume=/files", "volume-policy=stay");
        settle();
        write(tx -> DataSlots.RECORDS.remove(tx, "job.0"));
        users.set("job", "image=finishing-2");
        settle();
        assertThat(reasons()).isEmpty();
    }

    @Test
    void onlyATaskThatWaitsWithTheClaimOfAnEarlierReleaseIsReplaced() {
        users.create("player", "compose=tv", "local-volume=/srv/media", "volume-policy=stay");
        settle();
        Task running = cluster.view().find(Table.TASKS, By.service("player")).getFirst();
        Task waiting = running.toBuilder()
                .setStatus(
                        VolumeWait.set(TaskStatus.newBuilder().setState(TaskState.STARTING).build(), "any words", true))
                .build();
        DataClaim earlier = DataClaims.of(running).toBuilder().clearShared().build();

        assertThat(List.of(DataClaims.with(waiting, earlier), DataClaims.with(running, earlier), waiting))
                .map(task -> DataScheduling.hasStaleClaim(cluster.view(), task)).containsExactly(true, false, false);
    }

    @Test
    void theFilesOfADisposableWriterDoNotHideALoss() {
        users.set("db", "local-volume=/files");
        settle();
        users.set("db", "replicas=0");
        settle();
        cluster.machine("a").disk.delete("/files");
        users.create("tool", "local-volume=/files", "volume-policy=disposable", "constraint=node.id==a");
        settle();
        users.set("db", "replicas=1");
        settle();
        assertThat(cluster.workloads("a")).extracting(Task::getServiceId).containsExactly("tool");
    }

    @Test
    void bothCopiesOfAnUpdateAreRecordedWhenItsDataBeginToCount() {
        users.set("db", "volume-policy=disposable");
        settle();
        users.set("db", "order=start-first", "image=steady-2", "probed", "constraint=node.id==b");
        cluster.run(Duration.ofSeconds(2));
        users.set("db", "volume-policy=stay");
        settle();
        assertThat(DataRecord.allCopies(cluster.view())).extracting(Copy::state)
                .containsExactly(State.UNRESOLVED, State.CURRENT);
    }

    @Test
    void aDisposableTaskStartsOnACopyThatHasBecomeStaleSinceItsAssignment() {
        cluster.machine("a").kill();
        users.create("tool", "local-volume=data", "volume-policy=disposable", "constraint=node.id==a");
        cluster.run(Duration.ofSeconds(1));
        new DataCommands(cluster, users).run("release db.1 b");
        cluster.machine("a").disk.checks.told(ReportSync.toTell(cluster.view(), "a"), cluster.machine("a").disk);
        cluster.machine("a").start();
        settle();
        assertThat(cluster.workloads("a")).extracting(Task::getServiceId).containsExactly("tool");
    }

    private void containerWritesOnB(String volume) {
        Task task = ContainerTasks.with(
                Task.newBuilder().setId("single").setNodeId("b").setDesiredState(TaskState.RUNNING)
                        .setStatus(TaskStatus.newBuilder().setState(TaskState.ASSIGNED)).build(),
                record -> record.addVolumes(volume));
        write(tx -> tx.create(Table.TASKS, task));
        cluster.machine("b").disk.volume(volume).add("rows");
        EngineContainer created = EngineContainer.newBuilder().setId("c1").setName("single")
                .putLabels(ContainerTasks.TASK_LABEL, "single").build();
        write(tx -> ContainerSync.edits(tx, "b", List.of(created), List.of()).forEach(edit -> edit.apply(tx)));
        settle();
    }

    /** Of the tasks without a node. */
    private List<String> reasons() {
        return cluster.view().find(Table.TASKS, By.observed(TaskState.PENDING)).stream().filter(TaskFacts::isAlive)
                .map(task -> task.getStatus().getErr()).toList();
    }

    private static void forgetContentVersion(Tx tx) {
        tx.delete(Table.RESOURCES, "osmia.content-version.store");
    }

    private static SlotVolumes.Builder oldSlot() {
        return SlotVolumes.newBuilder().setServiceId("db").setSlot(1).addVolumes("data");
    }

    private static void removeAll(Tx tx, RecordKind<?> kind) {
        kind.keys(tx).forEach(key -> kind.remove(tx, key));
    }

    private void run(String command) {
        new DataCommands(cluster, users).run(command);
        settle();
    }

    private void write(Consumer<Tx> change) {
        cluster.store().update(cluster.term(), tx -> {
            change.accept(tx);
            return true;
        });
    }

    private void settle() {
        cluster.run(Duration.ofSeconds(40));
    }
}
