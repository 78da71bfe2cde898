package io.osmia.localvolumes.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.notification.Problem;
import io.osmia.model.Ownership;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.volumerecords.DataRecord;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackupQueueTest {

    private static final Instant CREATED = Instant.parse("2030-01-01T12:00:00Z");

    private final LocalStore store = new LocalStore(() -> CREATED);
    private Instant now = CREATED.plus(Duration.ofDays(1));
    private final BackupQueue queue = new BackupQueue(() -> now);

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "RUNNING"})
    void theNextReplicaIsSavedOnlyWhenTheFormerOneIsReadyAgain(TaskState unready) {
        List<VolumeSlot> slots = createService("db");
        View running = store.view();
        for (VolumeSlot slot : slots) {
            Task.Builder task = slot.sample(running).toBuilder().setStatus(TaskStatus.newBuilder().setState(unready));
            task.getSpecBuilder().getContainerBuilder().putLabels("osmia.ready", "tcp://:80");
            store.update(1, tx -> tx.update(Table.TASKS, task.build()));
        }

        queue.review(running, slots);

        assertThat(queue.take(() -> running)).containsExactly(slots.getFirst());
        assertThat(queue.take(() -> running)).isEmpty();
        queue.ended(slots.getFirst());
        assertThat(queue.take(store::view)).isEmpty();
        assertThat(queue.take(() -> running)).containsExactly(slots.getLast());
    }

    @Test
    void aHangingCommandHoldsUpOnlyItsOwnService() {
        List<String> names = List.of("db", "mail", "wiki");
        List<VolumeSlot> slots = names.stream().flatMap(name -> createService(name).stream()).toList();
        queue.review(store.view(), slots);

        for (String name : names) {
            assertThat(queue.take(store::view)).containsExactly(new VolumeSlot(name, 1));
            now = now.plus(Duration.ofMinutes(11));
            queue.commandRuns(new VolumeSlot(name, 1));
        }

        assertThat(queue.take(store::view)).isEmpty();
    }

    @Test
    void aLastBackupInTheFutureDelaysNothing() {
        VolumeSlot slot = createService("db").getFirst();
        store.update(1,
                tx -> slot.change(tx, stored -> stored.setBackupTried(Times.of(CREATED.plus(Duration.ofDays(365))))));

        queue.review(store.view(), List.of(slot));

        assertThat(queue.take(store::view)).containsExactly(slot);
    }

    @Test
    void aBackupIsOverdueWhenThisLeaderHasNotBegunItForHours() {
        List<VolumeSlot> slots = createService("db");
        queue.review(store.view(), slots);
        assertThat(queue.overdue()).isEmpty();

        now = now.plus(Duration.ofHours(7));
        queue.review(store.view(), slots);

        assertThat(queue.overdue()).isEqualTo(slots);
        assertThat(SlotBackupProblems.overdue(store.view(), queue.overdue())).map(Problem::code)
                .containsOnly("volume-backup-overdue");

        slots.forEach(slot -> store.update(1, tx -> slot.change(tx, stored -> stored.setBackupTried(Times.of(now)))));
        queue.review(store.view(), slots);
        assertThat(queue.overdue()).isEmpty();
    }

    @Test
    void aBackupAtTheGateHoldsUpNoOtherServiceAndBecomesAProblem() {
        VolumeSlot held = createService("db").getFirst();
        VolumeSlot other = createService("wiki").getFirst();
        store.update(1, tx -> {
            Service.Builder db = Objects.requireNonNull(tx.get(Table.SERVICES, "db")).toBuilder();
            db.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.min-running", "1");
            db.getSpecBuilder().getTaskBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME)
                    .setSource("data").setTarget("/data");
            tx.update(Table.SERVICES, db.build());
            tx.create(Table.NODES, Node.newBuilder().setId("a")
                    .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY)).build());
            Task.Builder task = held.sample(tx).toBuilder().setNodeId("a").setSpec(db.getSpec().getTask());
            DataRecord.change(tx, "data",
                    record -> record.choose(List.of("db.1"), record.onOrNew("a"), LocalData.Evidence.EXISTS, tx.now()));
            return tx.update(Table.TASKS, task.build());
        });
        queue.review(store.view(), List.of(held, other));

        assertThat(queue.take(store::view)).containsExactly(other);
        assertThat(queue.waits().problems(store.view())).isEmpty();
        now = now.plus(Duration.ofMinutes(11));
        assertThat(queue.waits().problems(store.view())).singleElement().asString()
                .contains("The backup of db.1 waits: db needs 1 of 2 replicas ready, and db.2 has no node.",
                        "volume-operation-waiting");

        Service.Builder unsaved = store.view().get(Table.SERVICES, "db").toBuilder();
        unsaved.getSpecBuilder().getAnnotationsBuilder().removeLabels("osmia.backup");
        store.update(1, tx -> tx.update(Table.SERVICES, unsaved.build()));
        queue.review(store.view(), List.of(held));
        assertThat(queue.waits().problems(store.view())).as("after its label was removed").isEmpty();
    }

    private List<VolumeSlot> createService(String name) {
        Service.Builder service = Service.newBuilder().setId(name);
        service.getSpecBuilder().getAnnotationsBuilder().setName(name).putLabels("osmia.backup", "@daily");
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(2);
        store.update(1, tx -> tx.create(Table.SERVICES, service.build()));
        List<VolumeSlot> slots = List.of(new VolumeSlot(name, 1), new VolumeSlot(name, 2));
        slots.forEach(this::createTask);
        return slots;
    }

    private void createTask(VolumeSlot slot) {
        store.update(1, tx -> {
            slot.change(tx, stored -> stored.addVolumes("data"));
            return tx.create(Table.TASKS,
                    Task.newBuilder().setId(slot.serviceId() + slot.number()).setServiceId(slot.serviceId())
                            .setSlot(slot.number())
                            .setDesiredState(TaskState.RUNNING)
                            .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING)).build());
        });
    }

    @Test
    void theServicesOfAStackShareARunButTheirReplicasWithOwnDataDoNot() {
        List<VolumeSlot> slots =
                Stream.of("shop_db", "shop_web", "wiki").flatMap(name -> createService(name).stream()).toList();
        for (String name : List.of("shop_db", "shop_web")) {
            Service.Builder service = store.view().get(Table.SERVICES, name).toBuilder();
            service.getSpecBuilder().getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, "shop");
            store.update(1, tx -> tx.update(Table.SERVICES, service.build()));
        }
        queue.review(store.view(), slots);

        assertThat(queue.take(store::view)).containsExactly(new VolumeSlot("shop_db", 1),
                new VolumeSlot("shop_web", 1));
    }
}
