package io.osmia.scheduler.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.PreemptingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import io.osmia.model.Displacement;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.ReplicatedService;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The choice of victims (rule 4.7). The simulation has what happens to them afterwards. */
class PreemptionTest {

    private final Scene scene = new Scene();

    PreemptionTest() {
        scene.service("high", 1, Map.of("osmia.priority", "10"));
        scene.service("usual", 1, Map.of());
        scene.service("low", 1, Map.of("osmia.priority", "-10"));
    }

    private static Consumer<Task.Builder> reserving(long memory) {
        return Scene.spec(1).andThen(
                task -> task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setMemoryBytes(memory));
    }

    /** Adds a node that tasks of these sizes fill. Its zone is the first letter of its id. */
    private List<String> full(String node, String service, long... sizes) {
        scene.node(node, builder -> {
            builder.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(LongStream.of(sizes).sum());
            builder.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", node.substring(0, 1));
        });
        return LongStream.of(sizes).mapToObj(size -> scene.task(service, reserving(size).andThen(Scene.running(node))))
                .toList();
    }

    private List<String> victims() {
        return scene.simulation.store().view().find(Table.TASKS, By.ALL).stream().filter(Displacement::isVictim)
                .map(Task::getId).toList();
    }

    @Test
    void freeRoomGoesToTheHighestPriorityAlsoBeforeAGlobalTask() {
        String old = full("a", "high", 4).getFirst();
        scene.task("low", reserving(4).andThen(task -> task.setNodeId("a")));
        scene.task("usual", reserving(4));
        String high = scene.task("high", reserving(4));
        scene.start().removeTask(old);

        assertThat(scene.run().nodeOf(high)).isEqualTo("a");
        assertThat(victims()).isEmpty();
    }

    @Test
    void theLowestPriorityGivesWayAndThenTheFewestTasks() {
        full("a", "usual", 4);
        full("b", "low", 1, 1, 1, 1);
        List<String> two = full("c", "low", 1, 3, 1);
        scene.task("high", reserving(4));
        scene.start();

        assertThat(victims()).isEqualTo(two.subList(0, 2));
    }

    @Test
    void theSmallestSufficientTaskGivesWay() {
        List<String> tasks = full("a", "usual", 8, 1, 3, 1);
        scene.task("high", reserving(2));
        scene.start();

        assertThat(victims()).containsExactly(tasks.get(2));
    }

    @Test
    void severalTasksShareTheRoomOfOneVictim() {
        List<String> victim = full("a", "low", 6);
        full("b", "low", 6);
        List<String> tasks = new ArrayList<>(scene.tasks("high", 2, reserving(2)));
        tasks.add(scene.task("usual", reserving(2)));
        scene.start();

        assertThat(victims()).isEqualTo(victim);
        assertThat(tasks).extracting(id -> Displacement.awaitedIds(scene.stored(id))).containsOnly(victim);
    }

    @Test
    void groupsOfOneSizeGetTheCheapestRoomThatTheirOwnConstraintsAllow() {
        full("a", "low", 4);
        List<String> victim = full("b", "usual", 4);
        scene.node("c");
        String bound = scene.task("high",
                reserving(4).andThen(task -> task.getSpecBuilder().getPlacementBuilder().addConstraints("node.id==b")));
        String free = scene.task("high", reserving(4).andThen(Scene.spec(2)));

        assertThat(List.of(bound, free)).extracting(scene.start()::nodeOf).containsExactly("b", "c");
        assertThat(victims()).isEqualTo(victim);
    }

    @Test
    void tasksThatDisplaceOthersSpreadOverZones() {
        List.of("a1", "a2", "a3", "b1", "b2").forEach(node -> full(node, "usual", 1, 1));
        scene.tasks("high", 4, reserving(1).andThen(task -> task.getSpecBuilder().getPlacementBuilder()
                .addPreferencesBuilder().getSpreadBuilder().setSpreadDescriptor("node.labels.zone")));

        assertThat(scene.start().spread("high")).containsOnlyKeys("a1", "a2", "b1", "b2");
    }

    @Test
    void theTaskGetsTheNamedDeviceOfItsVictim() {
        scene.node("a", node -> node.getDescriptionBuilder().getResourcesBuilder().addGeneric(Scene.named("gpu", "one"))
                .addGeneric(Scene.named("gpu", "two")));
        Consumer<Task.Builder> gpu = task -> task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder()
                .addGeneric(Scene.discrete("gpu", 1));
        scene.task("low");
        scene.task("usual", gpu);
        String victim = scene.task("low", gpu);
        String task = scene.start().task("high", gpu);

        assertThat(scene.run().stored(task).getAssignedGenericResourcesList())
                .containsExactly(Scene.named("gpu", "two"));
        assertThat(victims()).containsExactly(victim);
    }

    @Test
    void theGateIsAskedAgainInTheTransaction() {
        scene.service("web", 1, Map.of("osmia.max-unavailable", "1"));
        scene.changeService("web",
                web -> web.toBuilder()
                        .setSpec(web.getSpec().toBuilder().setReplicated(ReplicatedService.newBuilder().setReplicas(2)))
                        .build());
        full("a", "web", 4);
        String other = full("b", "web", 1).getFirst();
        scene.changeTask(other, task -> task.setSlot(2));
        List<String> tasks = scene.tasks("high", 2, reserving(2));
        Scheduler scheduler = scene.scheduler();
        scheduler.start(scene.simulation.store().view(), scene.simulation.now());
        Result decided = scheduler.decide(scene.simulation.store().view(), scene.simulation.now());
        assertThat(decided.edits()).hasSize(2).allMatch(edit -> edit.describe().startsWith("node a"));

        scene.state(other, TaskState.FAILED);
        Reconciliation.write(scene.simulation.store(), 1, decided.edits());

        assertThat(victims()).isEmpty();
        assertThat(tasks).extracting(scene::nodeOf).containsOnly("");
    }

    private record Choosing(String name, Comparator<VictimSet> choice) implements PreemptingStrategy {
        @Override
        public Comparator<VictimSet> victimOrder(TaskGroup group) {
            return choice;
        }

        @Override
        public Comparator<Candidate> order(TaskGroup group) {
            return Scene.SPREAD;
        }
    }

    private void choose(Comparator<VictimSet> choice) {
        scene.install(scene.builtIn().strategy(scene.strategy("1.0.0", new Choosing("acme", choice))));
        scene.service("own", 1, Map.of("osmia.priority", "20", "osmia.strategy", "spread,acme"));
    }

    @Test
    void aStrategyChoosesAmongTheSetsOfTheLowestPriority() {
        choose(Comparator.comparingInt(set -> -set.victims().size()));
        full("a", "low", 4);
        List<String> two = full("b", "low", 2, 2);
        full("c", "usual", 1, 1, 1, 1);
        scene.task("own", reserving(4));
        scene.start();

        assertThat(victims()).isEqualTo(two);
    }

    @Test
    void aStrategyThatFailsAfterItsFirstChoiceStopsNothing() {
        choose((one, other) -> 1 / (1 - one.candidate().serviceTasks()) - 1 / (1 - other.candidate().serviceTasks()));
        full("a", "low", 2, 2);
        String failing = scene.tasks("own", 2, reserving(2)).getFirst();
        scene.start();

        assertThat(scene.error(failing)).contains("acme", "ArithmeticException");
        assertThat(victims()).isEmpty();
    }
}
