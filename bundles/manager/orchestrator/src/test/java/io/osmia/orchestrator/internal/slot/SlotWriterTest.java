package io.osmia.orchestrator.internal.slot;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the simulation nothing can happen between a decision and its transaction, so these tests cover that. */
class SlotWriterTest {

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final SlotWriter writer = new SlotWriter(new TaskFactory(() -> "new"), new PlannedStops());
    private final List<Edit> edits = new ArrayList<>();

    @BeforeEach
    void threeReadyMembers() {
        Service.Builder service = Service.newBuilder().setId("db");
        service.getSpecBuilder().getAnnotationsBuilder().setName("db");
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(3);
        ServiceSettings.MAX_UNAVAILABLE.set(service.getSpecBuilder(), "1");
        store.update(0, tx -> tx.create(Table.SERVICES, service.build()));
        store.update(0, tx -> tx.create(Table.NODES, Node.newBuilder().setId("a")
                .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY)).build()));
        for (int slot = 1; slot <= 3; slot++) {
            Task task = Task.newBuilder().setId("db" + slot).setServiceId("db").setSlot(slot).setNodeId("a")
                    .setDesiredState(TaskState.RUNNING)
                    .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING)).build();
            store.update(0, tx -> tx.create(Table.TASKS, task));
        }
    }

    @Test
    void oneDecisionTakesOneMember() {
        assertThat(decideStop("db1")).isTrue();
        assertThat(decideStop("db2")).isFalse();

        Reconciliation.write(store, 0, edits);

        assertThat(task("db1").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
    }

    @Test
    void aStopIsRefusedInItsTransactionIfAnotherLoopWasFaster() {
        assertThat(decideStop("db1")).isTrue();
        Reconciliation.write(store, 0, List.of(TaskEdits.shutDown("db2", StopCause.UPDATE)));

        Reconciliation.write(store, 0, edits);

        assertThat(task("db1").getDesiredState()).isEqualTo(TaskState.RUNNING);
        assertThat(store.view().get(Table.TASKS, "new")).as("the rest of the plan").isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db1", "db2", "db3"})
    void anUpdateNamesTheMemberWithoutACurrentStatus(String id) {
        Task unconfirmed = task(id).toBuilder().setStatus(Unconfirmed.set(task(id).getStatus(), true)).build();
        store.update(0, tx -> tx.update(Table.TASKS, unconfirmed));

        assertThat(new ServiceStops(store.view(), "db").updateVeto(_ -> false)).hasValue(
                "db needs 2 of 3 replicas ready, and db." + unconfirmed.getSlot() + " has no current status");
    }

    private boolean decideStop(String id) {
        Service service = store.view().get(Table.SERVICES, "db");
        SetPolicy.Parts parts = new SetPolicy.Parts(new SlotCheck(new DirtyCheck((_, _) -> true)),
                (_, _) -> PlacementRules.Match.YES, new LostNodes());
        SlotFacts facts =
                SetPolicy.all(store.view(), service, parts, Instant.EPOCH).getFirst().slot(SlotKey.of(task(id)));
        SlotPlan plan = SlotPlan.of(new Stop(task(id), StopCause.UPDATE),
                new NewTasks(facts).inPlaceOf(task(id), Cause.RESTART, false));
        return writer.write(facts, plan, edits).equals(plan);
    }

    private Task task(String id) {
        return store.view().get(Table.TASKS, id);
    }
}
