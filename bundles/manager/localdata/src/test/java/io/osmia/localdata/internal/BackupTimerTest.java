package io.osmia.localdata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackupTimerTest {

    private static final Instant CREATED = Instant.parse("2030-01-01T12:00:00Z");

    private final LocalStore store = new LocalStore(() -> CREATED);
    private final List<String> events = new ArrayList<>();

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

        // After a backup, the task is seen starting once.
        new BackupTimer(() -> CREATED.plus(Duration.ofDays(1)), Runnable::run, () -> {
            boolean starting = !events.isEmpty() && events.getLast().equals("saved");
            events.add(starting ? "starting" : "running");
            return starting ? store.view() : running;
        }, (_, _) -> {
            if (events.contains("saved")) {
                Thread.currentThread().interrupt();
            }
            events.add("saved");
        }).review(running, slots);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(events).containsSequence("saved", "starting", "running", "running", "running", "saved");
    }

    @Test
    void aHangingCommandHoldsUpOnlyItsOwnService() throws InterruptedException {
        List<VolumeSlot> slots = Stream.of("db", "mail", "wiki").flatMap(name -> createService(name).stream()).toList();
        AtomicReference<Instant> now = new AtomicReference<>(CREATED.plus(Duration.ofDays(1)));
        List<String> hanging = new CopyOnWriteArrayList<>();
        CountDownLatch begun = new CountDownLatch(3);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            new BackupTimer(now::get, threads, store::view, (slot, duringCommand) -> {
                hanging.add(slot.serviceId());
                now.updateAndGet(time -> time.plus(Duration.ofMinutes(11)));
                duringCommand.run();
                begun.countDown();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
            }).review(store.view(), slots);
            try {
                assertThat(begun.await(1, TimeUnit.MINUTES)).as("begun: %s", hanging).isTrue();
                assertThat(hanging).containsExactlyInAnyOrder("db", "mail", "wiki");
            } finally {
                threads.shutdownNow();
            }
        }
    }

    @Test
    void aLastBackupInTheFutureDelaysNothing() {
        VolumeSlot slot = createService("db").getFirst();
        store.update(1,
                tx -> slot.change(tx, stored -> stored.setBackupTried(Times.of(CREATED.plus(Duration.ofDays(365))))));

        assertTimeoutPreemptively(Duration.ofMinutes(1),
                () -> new BackupTimer(() -> CREATED, Runnable::run, store::view, (_, _) -> {
                    events.add("saved");
                    Thread.currentThread().interrupt();
                }).review(store.view(), List.of(slot)));

        assertThat(events).containsExactly("saved");
    }

    @Test
    void aBackupIsOverdueWhenThisLeaderHasNotBegunItForHours() {
        List<VolumeSlot> slots = createService("db");
        AtomicReference<Instant> now = new AtomicReference<>(CREATED.plus(Duration.ofDays(9)));
        BackupTimer timer = new BackupTimer(now::get, _ -> {}, store::view, (_, _) -> {});
        timer.review(store.view(), slots);
        assertThat(timer.overdue()).isEmpty();

        now.updateAndGet(time -> time.plus(Duration.ofHours(7)));
        timer.review(store.view(), slots);
        assertThat(timer.overdue()).isEqualTo(slots);
    }

    @Test
    void aBackupAtTheGateHoldsUpNoOtherServiceAndBecomesAProblem() {
        VolumeSlot held = createService("db").getFirst();
        VolumeSlot other = createService("wiki").getFirst();
        store.update(1, tx -> {
            Service.Builder db = Objects.requireNonNull(tx.get(Table.SERVICES, "db")).toBuilder();
            db.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.min-running", "1");
            tx.update(Table.SERVICES, db.build());
            tx.create(Table.NODES, Node.newBuilder().setId("a")
                    .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY)).build());
            return tx.update(Table.TASKS, held.sample(tx).toBuilder().setNodeId("a").build());
        });
        AtomicReference<Instant> now = new AtomicReference<>(CREATED.plus(Duration.ofDays(1)));
        BackupTimer timer = new BackupTimer(now::get, Runnable::run, store::view, (slot, _) -> {
            events.add(slot.serviceId());
            if (events.size() == 2) { // the timer has seen both slots by now
                Thread.currentThread().interrupt();
            }
        });
        timer.review(store.view(), List.of(held, other));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(events).containsExactly("wiki", "wiki");
        assertThat(timer.waits().problems(store.view())).isEmpty();
        now.updateAndGet(time -> time.plus(Duration.ofMinutes(11)));
        assertThat(timer.waits().problems(store.view())).singleElement().asString()
                .contains("The backup of db.1 waits: db needs 1 of 2 replicas ready, and db.2 has no node.");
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
}
