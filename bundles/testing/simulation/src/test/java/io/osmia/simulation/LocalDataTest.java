package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import io.osmia.api.notification.Problem;
import io.osmia.localdata.internal.DataProblems;
import io.osmia.localdata.internal.SlotRelease;
import io.osmia.localdata.internal.VolumeSlot;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.DataRecords;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    void theHomesOfTheLastReleaseGetRecordsAndNoTaskRestarts() {
        moveToB();
        String before = cluster.workloads("b").getFirst().getId();
        cluster.leaderFails();
        cluster.agents().forEach(agent -> agent.disk.marks.clear());
        write(tx -> DataRecords.all(tx).forEach(data -> DataRecords.remove(tx, data)));
        settle();

        assertThat(cluster.workloads("b")).extracting(Task::getId).containsExactly(before);
        assertThat(DataRecords.all(cluster.view()))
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
            DataRecords.all(tx).forEach(data -> DataRecords.remove(tx, data));
            DataRecords.all(backup).forEach(data -> DataRecords.put(tx, data.toBuilder()));
            SlotHomes.all(backup).forEach(slot -> SlotHomes.put(tx, slot));
            HeldVolumes.RECORDS.keys(tx).forEach(node -> HeldVolumes.RECORDS.remove(tx, node));
        });
        users.set("db", "replicas=1");
        settle();
        assertThat(cluster.view().find(Table.TASKS, By.node("a"))).filteredOn(TaskFacts::isAlive).singleElement()
                .extracting(task -> task.getStatus().getErr()).asString().contains("is an outdated copy");

        cluster.agent("b").start();
        settle();
        assertThat(cluster.workloads("b")).hasSize(1);
    }

    @Test
    void anExistingSplitIsAProblemUntilOneUserTakesTheOtherCopy() {
        cluster.rules().data.released("data");
        users.create("app", "local-volume=data", "constraint=node.id==b");
        settle();
        users.set("app", "constraint=");
        settle();
        assertThat(new DataProblems(cluster.view()).all()).extracting(Problem::code).containsExactly("volume-split");

        write(tx -> cluster.rules().data.replaced(Stream.of(new SlotRelease(tx, new VolumeSlot("app", 1)).release("a")),
                "data", Set.of()));
        settle();
        assertThat(cluster.workloads("a")).hasSize(2);
        assertThat(new DataProblems(cluster.view()).all()).isEmpty();
        assertThat(DataRecords.outdatedNodes(cluster.view(), "data")).containsExactly("b");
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
        new DataOperator(cluster, users).begin(new VolumeSlot("db", 1), Kind.RESTORE, "b");
        settle();
        assertThat(cluster.workloads("b")).extracting(Task::getServiceId).containsExactly("db");
    }

    private void moveToB() {
        new DataOperator(cluster, users).begin(new VolumeSlot("db", 1), Kind.MOVE, "b");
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
