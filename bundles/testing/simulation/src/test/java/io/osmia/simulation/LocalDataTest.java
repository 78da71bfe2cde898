package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import io.osmia.api.notification.Problem;
import io.osmia.localdata.internal.DataProblems;
import io.osmia.localdata.internal.VolumeSlot;
import io.osmia.model.FeatureLevel;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.DataMigration;
import io.osmia.store.DataRecord;
import io.osmia.store.DataSlots;
import io.osmia.store.RecordKind;
import io.osmia.store.ReportedVolumes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The records of local data when the store is older than the machines, and the problems that compare them. */
class LocalDataTest {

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
    void theHomesOfAnEarlyReleaseGetRecordsAndNoTaskRestarts() {
        moveToB();
        String before = cluster.workloads("b").getFirst().getId();
        cluster.leaderFails();
        cluster.agents().forEach(agent -> agent.disk.marks.clear());
        write(tx -> {
            removeAll(tx, DataRecord.COPIES);
            removeAll(tx, DataSlots.RECORDS);
            DataMigration.SLOTS.put(tx, "db.1", oldSlot().setNodeId("b").setSourceNodeId("a").build());
            ReportedVolumes.put(tx, "a", NodeVolumeList.newBuilder()
                    .addVolumes(NodeVolume.newBuilder().setName("data").setOutdated(true)).build());
        });
        settle();

        assertThat(cluster.workloads("b")).extracting(Task::getId).containsExactly(before);
        assertThat(DataMigration.SLOTS.keys(cluster.view())).isEmpty();
        assertThat(DataRecord.allCopies(cluster.view()))
                .extracting(LocalData::getNodeId, LocalData::getFormer, LocalData::getEvidence)
                .containsExactly(tuple("a", true, Evidence.MARKED), tuple("b", false, Evidence.MARKED));
    }

    @Test
    void aStateFromBeforeAMoveWaitsForTheNewerCopyAndFollowsIt() {
        View backup = cluster.view();
        moveToB();
        users.set("db", "replicas=0");
        settle();
        cluster.agent("b").killMachine();
        write(tx -> {
            removeAll(tx, DataRecord.COPIES);
            removeAll(tx, ReportedVolumes.REPORTS);
            DataRecord.allCopies(backup)
                    .forEach(copy -> DataRecord.change(tx, "data", record -> record.put(copy.toBuilder())));
        });
        users.set("db", "replicas=1");
        settle();
        assertThat(cluster.view().find(Table.TASKS, By.node("a"))).filteredOn(TaskFacts::isAlive).singleElement()
                .extracting(task -> task.getStatus().getErr()).asString().contains("is a stale copy");

        cluster.agent("b").start();
        settle();
        assertThat(cluster.workloads("b")).hasSize(1);
    }

    @Test
    void anExistingSplitIsAProblemUntilOneUserTakesTheOtherCopy() {
        users.create("app", "local-volume=data", "constraint=node.id==b");
        settle();
        users.set("app", "constraint=");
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
        cluster.agent("a").killMachine();
        settle();
        cluster.agent("b").disk.volume("queue");
        new DataCommands(cluster, users).run("restore db.1 b");
        settle();
        assertThat(cluster.workloads("b")).extracting(Task::getServiceId).containsExactly("db");
    }

    @Test
    void anOldManagerHasAMirrorWhoseChangesAreConverted() {
        users.role("b", NodeRole.MANAGER);
        cluster.agent("b").describe(node -> node
                .setEngine(node.getEngine().toBuilder().setEngineVersion("1.0.0").putLabels(FeatureLevel.LABEL, "5")));
        settle();
        assertThat(DataMigration.SLOTS.get(cluster.view(), "db.1").getNodeId()).isEqualTo("a");

        cluster.leaderFails();
        write(tx -> DataMigration.SLOTS.put(tx, "db.1", oldSlot().setNodeId("a").setLeftOnNodeId("b").build()));
        settle();
        assertThat(DataRecord.allCopies(cluster.view())).extracting(LocalData::getState).containsExactly(State.CURRENT,
                State.UNRESOLVED);

        users.role("b", NodeRole.WORKER);
        settle();
        assertThat(DataMigration.SLOTS.keys(cluster.view())).isEmpty();
        assertThat(DataMigration.COPIES.keys(cluster.view())).isEmpty();
    }

    private static SlotVolumes.Builder oldSlot() {
        return SlotVolumes.newBuilder().setServiceId("db").setSlot(1).addVolumes("data");
    }

    private static void removeAll(Tx tx, RecordKind<?> kind) {
        kind.keys(tx).forEach(key -> kind.remove(tx, key));
    }

    private void moveToB() {
        new DataCommands(cluster, users).run("move db.1 b");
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
