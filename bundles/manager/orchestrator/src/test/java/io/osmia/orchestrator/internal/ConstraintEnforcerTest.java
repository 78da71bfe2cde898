package io.osmia.orchestrator.internal;

import static io.osmia.orchestrator.internal.Scene.constraints;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.orchestrator.internal.enforcer.ConstraintEnforcer;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConstraintEnforcerTest {

    private final Scene scene = new Scene();
    private String web = "";

    @BeforeEach
    void aRedNodeAndAServiceForRedNodes() {
        scene.node("a");
        scene.label("a", "colour", "red");
        web = scene.service("web", 1, constraints("colour==red"));
        scene.stored("t", web, 1, "a", TaskState.RUNNING, TaskState.RUNNING);
    }

    private void start() {
        scene.sim.add("enforcer", new ConstraintEnforcer(Scene::match));
        scene.sim.settle();
    }

    private TaskState observed(String task) {
        return scene.task(task).getStatus().getState();
    }

    @Test
    @DisplayName("rule 3.9")
    void aTaskThatItsNodeNoLongerSuitsIsRejected() {
        start();
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
        scene.label("a", "colour", "blue");
        assertThat(observed("t")).isEqualTo(TaskState.REJECTED);
        assertThat(scene.task("t").getStatus().getMessage()).isEqualTo("task rejected by constraint enforcer");
        assertThat(scene.task("t").getStatus().getErr()).isEqualTo("assigned node no longer meets constraints");
    }

    @Test
    void itsReplacementStartsWhenTheNodeHasStoppedIt() {
        scene.replicated().workers();
        start();
        scene.node("b");
        scene.label("b", "colour", "red");
        scene.label("a", "colour", "blue");
        assertThat(scene.live(web, 1).getStatus().getState()).isEqualTo(TaskState.READY);
        scene.confirm("t");
        scene.sim.advance(Duration.ofSeconds(5));
        assertThat(scene.live(web, 1).getStatus().getState()).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void whatHasEndedMeanwhileIsNotRejected() {
        scene.observe("t", TaskState.COMPLETE);
        scene.write(tx -> TaskEdits.reject("t").apply(tx));
        assertThat(observed("t")).isEqualTo(TaskState.COMPLETE);
    }

    @Test
    void whatIsFoundWrongAtTheStartIsRejected() {
        scene.change("t", t -> t.setSpec(scene.get(web).getSpec().getTask()));
        scene.label("a", "colour", "blue");
        start();
        assertThat(observed("t")).isEqualTo(TaskState.REJECTED);
    }

    @Test
    void aTaskThatAnUpdateHasNotReachedIsJudgedByWhatItWasPlacedBy() {
        scene.change("t", t -> t.setSpec(scene.get(web).getSpec().getTask()));
        start();
        scene.update(web, constraints("colour==red", "zoen==a"));
        scene.label("a", "any", "thing");
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
        scene.label("a", "colour", "blue");
        assertThat(observed("t")).isEqualTo(TaskState.REJECTED);
    }

    @Test
    void aConstraintThatWasTakenAwayBindsNobody() {
        scene.change("t", t -> t.setSpec(scene.get(web).getSpec().getTask()));
        scene.update(web, constraints());
        start();
        scene.label("a", "colour", "blue");
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void onlyActiveNodesAreLookedAt() {
        start();
        scene.pause("a");
        scene.label("a", "colour", "blue");
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void whatChangedOnAPausedNodeCountsWhenItIsActiveAgain() {
        scene.update(web, constraints("colour==red"));
        start();
        scene.pause("a");
        scene.label("a", "colour", "blue");
        scene.node("a");
        assertThat(observed("t")).isEqualTo(TaskState.REJECTED);
    }

    @Test
    void whatWaitsForRoomTakesNoneFromATaskThatRuns() {
        resources(2_000, 100);
        reserve("t", 1_500);
        String agent = scene.globalService("agent");
        scene.stored("a", agent, 0, "a", TaskState.RUNNING, TaskState.PENDING);
        reserve("a", 1_500);
        start();
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
        assertThat(observed("a")).isEqualTo(TaskState.PENDING);
    }

    @Test
    void aConstraintThatNobodyCanEvaluateRejectsNothing() {
        scene.update(web, constraints("unknown"));
        start();
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void aNodeThatShrinksRejectsWhatItCannotHold() {
        resources(2_000, 100);
        reserve("t", 1_500);
        scene.stored("u", web, 2, "a", TaskState.RUNNING, TaskState.RUNNING);
        reserve("u", 500);
        start();
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
        assertThat(observed("u")).isEqualTo(TaskState.RUNNING);
        resources(1_600, 100);
        assertThat(observed("t")).isEqualTo(TaskState.RUNNING);
        assertThat(observed("u")).isEqualTo(TaskState.REJECTED);
    }

    @Test
    void whatACompletedTaskOfAJobReservedIsFree() {
        resources(2_000, 100);
        String job = scene.job("backup", 2, 2);
        scene.stored("done", job, 0, "a", TaskState.COMPLETE, TaskState.COMPLETE);
        scene.stored("next", job, 1, "a", TaskState.COMPLETE, TaskState.RUNNING);
        reserve("done", 1_500);
        reserve("next", 1_500);
        start();
        assertThat(observed("next")).isEqualTo(TaskState.RUNNING);
        resources(1_000, 100);
        assertThat(observed("next")).isEqualTo(TaskState.REJECTED);
    }

    @Test
    void aGenericResourceThatIsGoneStopsTheWalk() {
        resources(1_000, 100);
        scene.change("t", t -> t.addAssignedGenericResources(gpus(1)));
        scene.stored("u", web, 2, "a", TaskState.RUNNING, TaskState.RUNNING);
        reserve("u", 5_000);
        start();
        assertThat(observed("t")).isEqualTo(TaskState.REJECTED);
        assertThat(observed("u")).isEqualTo(TaskState.RUNNING);
    }

    private static GenericResource.Builder gpus(long count) {
        return GenericResource.newBuilder()
                .setDiscreteResourceSpec(
                        DiscreteGenericResource.newBuilder().setKind("gpu").setValue(count));
    }

    private void resources(long cpus, long memory) {
        scene.write(tx -> {
            Node.Builder node = tx.get(Table.NODES, "a").toBuilder();
            node.getDescriptionBuilder().getResourcesBuilder().setNanoCpus(cpus).setMemoryBytes(memory);
            tx.update(Table.NODES, node.build());
        });
    }

    private void reserve(String task, long cpus) {
        scene.change(task, t -> t.getSpecBuilder()
                .getResourcesBuilder()
                .getReservationsBuilder()
                .setNanoCpus(cpus));
    }
}
