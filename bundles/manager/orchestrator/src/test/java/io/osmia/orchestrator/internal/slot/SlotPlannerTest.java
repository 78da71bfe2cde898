package io.osmia.orchestrator.internal.slot;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Succession;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.internal.slot.SlotPlan.Action;
import io.osmia.orchestrator.internal.slot.SlotPlan.Create;
import io.osmia.orchestrator.internal.slot.SlotPlan.Note;
import io.osmia.orchestrator.internal.slot.SlotPlan.Orphan;
import io.osmia.orchestrator.internal.slot.SlotPlan.Relink;
import io.osmia.orchestrator.internal.slot.SlotPlan.Start;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Table;
import io.osmia.store.machine.ForkedStore;
import io.osmia.volumerecords.DataSlots;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each state of a slot with each demand on its only or current task (rule 3.4.1). */
class SlotPlannerTest {

    private static final Instant NOW = Instant.EPOCH.plusSeconds(100);

    private final ForkedStore store = new ForkedStore(() -> NOW);
    private final Service.Builder service = Service.newBuilder().setId("web");
    private final Task.Builder current = task("current", "a", "one");
    private final List<Task.Builder> tasks = new ArrayList<>(List.of(current));
    private final Node.Builder node = node("a");

    /** @param actions the plan in words; "new" has the image of the created task, and "beside" if it is only prepared */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Empty     | NONE    |
            Empty     | REMOVE  |
            Empty     | EVICT   |
            Empty     | RESTART |
            Empty     | DRAIN   |
            Empty     | UPDATE  |
            GivenUp   | NONE    |
            GivenUp   | REMOVE  |
            GivenUp   | EVICT   |
            GivenUp   | RESTART |
            GivenUp   | DRAIN   |
            GivenUp   | UPDATE  | stop current, new two
            Waiting   | NONE    | start current
            Waiting   | REMOVE  | stop current
            Waiting   | EVICT   | stop current, new one
            Waiting   | RESTART | stop current, new one
            Waiting   | DRAIN   | stop current, new one
            Waiting   | UPDATE  | stop current, new two
            Settled   | NONE    |
            Settled   | REMOVE  | stop current
            Settled   | EVICT   | stop current, new one
            Settled   | RESTART | stop current, new one
            Settled   | DRAIN   | new one beside
            Settled   | UPDATE  | new two beside
            Held      | NONE    |
            Held      | REMOVE  | stop current
            Held      | EVICT   | stop current, new one
            Held      | RESTART | stop current, new one
            Held      | DRAIN   | stop current, new one
            Held      | UPDATE  |
            Replacing | NONE    |
            Replacing | REMOVE  | stop current
            Replacing | EVICT   | stop current, stop candidate, new one
            Replacing | RESTART | stop current, stop candidate, new one
            Replacing | DRAIN   |
            Replacing | UPDATE  | note candidate
            """)
    void eachStateWithEachDemand(String state, Demand demand, @Nullable String actions) {
        service.getSpecBuilder().setTask(task("", "", "two").getSpec()).getReplicatedBuilder().setReplicas(1);
        service.getSpecBuilder().getAnnotationsBuilder().setName("web");
        service.getUpdateStatusBuilder().setState(UpdateState.UPDATING);
        arrange(state);
        assertThat(SlotState.classify(facts(new ForkedStore(() -> NOW))).getClass().getSimpleName()).isEqualTo(state);

        cause(demand);

        SlotPlan plan = SlotPlanner.decide(facts(store), demand == Demand.UPDATE);
        assertThat(plan.actions().stream().map(SlotPlannerTest::text).collect(Collectors.joining(", ")))
                .isEqualTo(Objects.toString(actions, ""));
    }

    private void arrange(String state) {
        switch (state) {
            case "Empty" -> tasks.clear();
            case "GivenUp" -> {
                current.getSpecBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
                current.setDesiredState(TaskState.SHUTDOWN).getStatusBuilder().setState(TaskState.FAILED);
            }
            case "Waiting" -> current.setDesiredState(TaskState.READY).getStatusBuilder().setState(TaskState.READY);
            case "Held" -> {
                service.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.on-node-lost", "keep");
                node.getStatusBuilder().setState(NodeStatus.State.DOWN);
            }
            case "Replacing" -> {
                Task.Builder candidate = task("candidate", "b", "two").setDesiredState(TaskState.READY);
                candidate.getStatusBuilder().setState(TaskState.PREPARING);
                TaskOrigin origin = TaskOrigin.newBuilder().setCause(Cause.UPDATE).setReplacedTaskId("current").build();
                tasks.add(Succession.linked(Origins.with(candidate.build(), origin), "current").toBuilder());
            }
            default -> {}
        }
    }

    private void cause(Demand demand) {
        switch (demand) {
            case REMOVE -> {
                current.getSpecBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
                current.getStatusBuilder().setState(TaskState.FAILED);
            }
            case EVICT -> store.update(0, tx -> {
                DataSlots.change(tx, "web", 1, slot -> slot.addEvictedTaskIds("current"));
                return true;
            });
            case RESTART -> current.getStatusBuilder().setState(TaskState.FAILED);
            case DRAIN -> node.getSpecBuilder().setAvailability(NodeSpec.Availability.DRAIN);
            case UPDATE, NONE -> {}
        }
    }

    private SlotFacts facts(ForkedStore into) {
        into.update(0, tx -> {
            tx.create(Table.NODES, node.build());
            tx.create(Table.NODES, node("b").build());
            tasks.forEach(task -> tx.create(Table.TASKS, task.build()));
            RolloutRecords.ROLLOUTS.put(tx, "web", RolloutRecords.begun(service.build(), 1));
            return tx.create(Table.SERVICES, service.build());
        });
        SetPolicy.Parts parts = new SetPolicy.Parts(new SlotCheck(new DirtyCheck((_, _) -> true)),
                (_, _) -> PlacementRules.Match.YES, new LostNodes());
        return SetPolicy.all(into.view(), service.build(), parts, NOW).getFirst().slot(SlotKey.replica("web", 1));
    }

    private static String text(Action action) {
        return switch (action) {
            case Create create -> "new " + create.version().getSpec().getTask().getContainer().getImage()
                    + (create.beside() ? " beside" : "");
            case Start start -> "start " + start.task().getId();
            case Stop stop -> "stop " + stop.task().getId();
            case Note note -> "note " + note.task().getId();
            case Relink relink -> "relink " + relink.task().getId();
            case Orphan orphan -> "orphan " + orphan.task().getId();
        };
    }

    private static Node.Builder node(String id) {
        return Node.newBuilder().setId(id).setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY));
    }

    private static Task.Builder task(String id, String nodeId, String image) {
        Task.Builder task = Task.newBuilder().setId(id).setServiceId("web").setSlot(1).setNodeId(nodeId)
                .setDesiredState(TaskState.RUNNING);
        task.getSpecBuilder().getContainerBuilder().setImage(image);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        return task;
    }
}
