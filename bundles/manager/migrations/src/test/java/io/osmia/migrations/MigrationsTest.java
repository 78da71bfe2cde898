package io.osmia.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.FeatureLevel;
import io.osmia.model.Rejections;
import io.osmia.model.VolumeWait;
import io.osmia.store.ContentVersion;
import io.osmia.store.RecordKind;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataRecord;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.ServiceRevisions;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationsTest {

    private static final String QUOTING = "variables that are not set and count as empty: ssword";

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aConvertedStoreIsNeitherReadNorWrittenAgain() {
        Migrations.apply(store, 1);
        assertThat(ContentVersion.of(store.view())).isEqualTo(FeatureLevel.CURRENT);

        write(tx -> {
            addManager(tx, FeatureLevel.CURRENT);
            addDeployment(tx);
        });
        long version = store.view().version();
        Migrations.apply(store, 1);
        assertThat(store.view().version()).isEqualTo(version);
    }

    @Test
    void whatAManagerOfThePreviousReleaseHasStoredSinceIsConverted() {
        Migrations.apply(store, 1);
        write(tx -> {
            addManager(tx, FeatureLevel.CURRENT - 1);
            addDeployment(tx);
        });

        assertThat(QuotedWarnings.DEPLOYMENTS.get(migrated(), "d").getDeployment().getWarningsList())
                .containsExactly("variables that are not set and count as empty: ***", "other");
    }

    @Test
    void aRefusedEditLeavesTheVersionAsItIs() {
        write(MigrationsTest::addDeployment);
        store.requireTerm(2);
        assertThatThrownBy(() -> Migrations.apply(store, 1)).isInstanceOf(StoreException.class);
        assertThat(ContentVersion.of(store.view())).isLessThan(FeatureLevel.CURRENT);
    }

    @ParameterizedTest
    @CsvSource({"false, CURRENT", "true, STALE"})
    void anOldRecordOfACopyKeepsItsHistory(boolean isFormer, LocalData.State expected) {
        write(tx -> SlotHomes.COPIES.put(tx, "a-data", copy().setFormer(isFormer).build()));

        View view = migrated();
        assertThat(SlotHomes.COPIES.keys(view)).isEmpty();
        assertThat(new DataRecord(view, "data").on("a").orElseThrow())
                .extracting(Copy::state, Copy::id, Copy::generation).containsExactly(expected, "history", 3L);
    }

    @Test
    void aMirrorIsRemovedWithoutBeingRead() {
        write(tx -> SlotHomes.COPIES.put(tx, "a-data", copy().build(), List.of("mirror")));

        View view = migrated();
        assertThat(SlotHomes.COPIES.keys(view)).isEmpty();
        assertThat(DataRecord.allCopies(view)).isEmpty();
    }

    @Test
    void statusesGetTheMarksForTheirTexts() {
        UnknownFieldSet oldWait = UnknownFieldSet.newBuilder()
                .addField(1002, UnknownFieldSet.Field.newBuilder().addFixed32("why".hashCode()).build()).build();
        write(tx -> {
            addTask(tx, "rejected",
                    TaskStatus.newBuilder().setState(TaskState.REJECTED).setMessage(Rejections.BY_VOLUMES));
            addTask(tx, "failed", TaskStatus.newBuilder().setState(TaskState.REJECTED).setMessage("preparing"));
            addTask(tx, "pending", TaskStatus.newBuilder().setErr("why").setUnknownFields(oldWait));
            addTask(tx, "starting", TaskStatus.newBuilder().setState(TaskState.STARTING)
                    .setErr("waits; if several writers are fine, set the label osmia.volumes.writers=several"));
            tx.create(Table.SERVICES, Service.newBuilder().setId("s").setSpec(spec("one")).setUpdateStatus(UpdateStatus
                    .newBuilder().setState(UpdateStatus.UpdateState.UPDATING).setMessage("waiting for promotion"))
                    .build());
        });

        View view = migrated();
        assertThat(List.of("rejected", "failed")).map(id -> Rejections.byManager(view.get(Table.TASKS, id)))
                .containsExactly(true, false);
        assertThat(List.of("pending", "starting", "failed"))
                .map(id -> VolumeWait.is(view.get(Table.TASKS, id).getStatus())).containsExactly(true, true, false);
        assertThat(UpdateCodes.of(view.get(Table.SERVICES, "s").getUpdateStatus())).isEqualTo(UpdateCode.PROMOTABLE);
    }

    @Test
    void onlyTheHistoryOfARemovedServiceIsDropped() {
        ServiceRevisions revisions =
                ServiceRevisions.newBuilder().addRevisions(ServiceRevision.newBuilder().setNumber(1)).build();
        write(tx -> {
            tx.create(Table.SERVICES, Service.newBuilder().setId("s").setSpec(spec("one")).build());
            RecordKind.REVISIONS.put(tx, "s", revisions);
            RecordKind.REVISIONS.put(tx, "removed", revisions);
        });

        assertThat(RecordKind.REVISIONS.keys(migrated())).containsExactly("s");
    }

    @Test
    void anExecutorWithoutClaimsGetsThoseOfItsKind() {
        Node.Builder node = Node.newBuilder().setId("n");
        node.getDescriptionBuilder().getEngineBuilder().addPluginsBuilder().setType("Executor")
                .setName("process@0.1.0");
        write(tx -> tx.create(Table.NODES, node.build()));

        assertThat(ExecutorClaims.of(migrated().get(Table.NODES, "n").getDescription().getEngine()))
                .map(ExecutorClaims::images).containsExactly(Set.of(ExecutorClaims.HOST_IMAGE));
    }

    /** Also checks that a repetition changes nothing. */
    private View migrated() {
        Migrations.apply(store, 1);
        write(tx -> {
            if (tx.get(Table.NODES, "m") == null) {
                addManager(tx, FeatureLevel.CURRENT - 1);
            }
        });
        View converted = store.view();
        Migrations.apply(store, 1);
        assertThat(store.view().version()).isEqualTo(converted.version());
        return converted;
    }

    private static LocalData.Builder copy() {
        return LocalData.newBuilder().setName("data").setNodeId("a").setId("history").setGeneration(3);
    }

    private static ServiceSpec spec(String image) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("web");
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        return spec.build();
    }

    private static void addTask(Tx tx, String id, TaskStatus.Builder status) {
        tx.create(Table.TASKS, Task.newBuilder().setId(id).setStatus(status).build());
    }

    private static void addManager(Tx tx, int level) {
        Node.Builder node = Node.newBuilder().setId("m").setRole(NodeRole.MANAGER);
        node.getDescriptionBuilder().getEngineBuilder().putLabels(FeatureLevel.LABEL, Integer.toString(level))
                .putLabels("osmia.executor.none", "true");
        tx.create(Table.NODES, node.build());
    }

    private static void addDeployment(Tx tx) {
        StoredDeployment.Builder stored = StoredDeployment.newBuilder();
        stored.getDeploymentBuilder().addWarnings(QUOTING).addWarnings("other");
        QuotedWarnings.DEPLOYMENTS.put(tx, "d", stored.build());
    }

    private void write(Consumer<Tx> change) {
        store.update(1, tx -> {
            change.accept(tx);
            return true;
        });
    }
}
