package io.osmia.volumerecords;

import io.osmia.model.ContainerTasks;
import io.osmia.model.Ownership;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.wire.LeftFiles;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

/** The name of each test begins with its {@link PlacementRule} or {@link NodeRule}. Most scenes also meet a later rule, which must lose. */
class PlacementTest {

    private static final Map<String, String> DEFAULT = Map.of();
    private static final Map<String, String> STAY = Map.of(ServiceSettings.VOLUMES.key(), "stay");
    private static final Map<String, String> FOUND_ON_B = Map.of(ServiceSettings.FIRST_NODE.key(), "b");

    @Test
    void stoppedSlotWaitsForItsStart() {
        Scene scene = emptyOnA().moves("db", "b", Step.STOPPED);
        assertThat(scene.slot("db", slot -> slot.setStopped(true)).place()).contains("db.1 is stopped");
    }

    @Test
    void operationHoldsTheTaskOnlyInItsLastPass() {
        Scene scene = emptyOnA();
        assertThat(scene.moves("db", "b", Step.COPYING).place()).isEqualTo("on a");
        scene.copy("a", copy -> copy.restoreBegun("shop"));
        assertThat(scene.moves("db", "b", Step.STOPPED).place()).contains("stopped for a move");
    }

    @Test
    void unfinishedRestoreHoldsATaskWithoutStay() {
        Scene scene = emptyOnA().copy("a", copy -> copy.restoreBegun("shop"));
        assertThat(scene.node("a", PlacementTest::usePodman).place()).contains("a restore was interrupted");
    }

    @Test
    void otherEngineHoldsTheTaskWhileTheNodeIsActive() {
        Scene scene = emptyOnA().node("a", PlacementTest::usePodman);
        assertThat(scene.place()).contains("is in docker on node a");
        assertThat(scene.down("a").place()).isEqualTo("anywhere but [[]]");
    }

    @Test
    void conflictHoldsAPinnedTask() {
        assertThat(homeOnA(STAY).wrote("db", "b", "data").place()).contains("conflicting copies");
        assertThat(homeOnA(DEFAULT).wrote("db", "b", "data").place()).contains("conflicting copies");
        assertThat(homeOnA(DEFAULT).wrote("db", "b", "data").copy("a", Copy::tolerated).place()).isEqualTo("on b");
        assertThat(scattered(STAY).wrote("db", "c", "data").place()).contains("conflicting copies");
    }

    @Test
    void scatteredHomesHoldATaskIfBothAreData() {
        assertThat(scattered(STAY).place()).contains("log is on node b, and its other data is on node a");
        assertThat(scattered(DEFAULT).place()).contains("log is on node b, and its other data is on node a");
        assertThat(scattered(DEFAULT).empty("a", "data").place()).isEqualTo("on b");
        assertThat(scattered(DEFAULT).empty("a", "data").empty("b", "log").down("a").place()).isEqualTo("on b");
    }

    @Test
    void homeIsTheNodeOfTheLastStart() {
        assertThat(emptyOnA().wrote("db", "b", "data").place()).isEqualTo("on b");
    }

    @Test
    void formerNodeIsPreferredForScratchFiles() {
        Scene scene = new Scene().service("db", DEFAULT, "cache:/var/cache/db").runs("db", "b", TaskState.SHUTDOWN);
        assertThat(scene.place()).isEqualTo("on b");
        assertThat(scene.booting("b").place()).isEqualTo("anywhere but [[]]");
    }

    @Test
    void firstNodeOnlyCountsWithoutACopy() {
        assertThat(withAppOn("c", fresh(FOUND_ON_B)).place()).isEqualTo("on b");
        assertThat(fresh(FOUND_ON_B).excludes("db", "b").place()).isEqualTo("anywhere but [[]]");
        assertThat(fresh(FOUND_ON_B).copy("a", Copy::written).down("a").place()).contains("node a: down");
    }

    @Test
    void sharingServicesLeadToTheirTasksAndThenToTheirData() {
        Scene scene = fresh(STAY).service("app", DEFAULT, "data", "queue").wrote("app", "b", "queue");
        assertThat(scene.place()).isEqualTo("on b");
        assertThat(scene.full("b").place()).isEqualTo("anywhere but [[]]");
        assertThat(scene.runs("app", "c", TaskState.RUNNING).place()).isEqualTo("on c");
        assertThat(scene.full("c").place()).contains("node c: full");
        assertThat(scene.slot("db", slot -> slot.setReleased(true)).place()).isEqualTo("anywhere but [[]]");
    }

    @Test
    void anyNodeGivesAStaleCopyLastAndOnlyAfterARelease() {
        Scene scene = fresh(DEFAULT).copy("b", copy -> copy.replaced(1));
        assertThat(scene.place()).isEqualTo("anywhere but [[b]]");
        scene.slot("db", slot -> slot.setReleased(true)).service("app", DEFAULT, "data").excludes("app", "c");
        assertThat(scene.place()).isEqualTo("anywhere but [[b, c], [b], []]");
    }

    @Test
    void busyVolumeHoldsATaskThatHasNoHomeThere() {
        assertThat(fresh(FOUND_ON_B).moves("app", "b", Step.STOPPED).place()).contains("volume return app.1");
    }

    @Test
    void unknownWriterHoldsOnlyTheFirstTaskOfAProject() {
        Scene scene = fresh(Map.of(ServiceSettings.COMPOSE.key(), "true", Ownership.STACK_LABEL, "shop"));
        assertThat(withAppOn("a", scene).wrote("app", "a", "data").place()).contains("not in its Compose file");
        assertThat(scene.wrote("db", "a", "data").place()).isEqualTo("on a");
    }

    @Test
    void fitsWithoutAVeto() {
        assertThat(homeOnA(STAY).place()).isEqualTo("on a");
        assertThat(emptyOnA().full("a").place()).isEqualTo("anywhere but [[]]");
    }

    @Test
    void pinnedTasksWaitAlsoByThePolicyOfAnotherWriter() {
        assertThat(homeOnA(STAY).empty("a", "data").down("a").place()).contains("node a: down");
        assertThat(homeOnA(DEFAULT).down("a").place()).contains("node a: down");
        Scene scene = emptyOnA().write(tx -> tx.delete(Table.NODES, "a"));
        assertThat(scene.place()).isEqualTo("anywhere but [[]]");
        assertThat(scene.service("app", STAY, "data").wrote("app", "a", "data").place()).contains("the removed node a");
    }

    @Test
    void pinnedByTheFilesThatAStoppingTaskMayWrite() {
        assertThat(emptyOnA().full("a").excludes("db", "a").runs("db", "a", TaskState.SHUTDOWN).place())
                .contains("node a: full");
        Task.Builder ended = emptyOnA().task("db").setId("ended").setNodeId("a").setDesiredState(TaskState.SHUTDOWN);
        TaskStatus stopped = TaskStatus.newBuilder().setState(TaskState.SHUTDOWN).build();
        assertThat(emptyOnA().full("a").write(tx -> tx.create(Table.TASKS, ended.setStatus(stopped).build())).place())
                .isEqualTo("anywhere but [[]]");
        assertThat(emptyOnA().full("a")
                .write(tx -> tx.create(Table.TASKS, ended.setStatus(LeftFiles.set(stopped)).build())).place())
                .contains("node a: full");
    }

    @Test
    void arrivingDataHoldATaskWithoutStay() {
        assertThat(emptyOnA().full("a").moves("db", "a", Step.STARTING).place()).contains("node a: full");
    }

    @Test
    void sharedNodeIsAwaitedWhileTheOtherServiceRemains() {
        assertThat(withAppOn("a", emptyOnA()).full("a").place()).contains("node a: full");
        assertThat(withAppOn("a", emptyOnA()).full("a").excludes("db", "a").place()).isEqualTo("anywhere but [[]]");
        assertThat(withAppOn("a", emptyOnA()).down("a").place()).isEqualTo("anywhere but [[]]");
    }

    @Test
    void temporaryVetoesAreAwaited() {
        assertThat(emptyOnA().booting("a").place()).contains("node a: booting");
        assertThat(emptyOnA().booting("a").excludes("db", "a").place()).isEqualTo("anywhere but [[]]");
        assertThat(emptyOnA().full("a").runs("db", "a", TaskState.SHUTDOWN).place()).contains("node a: full");
        assertThat(emptyOnA().full("a").runs("db", "a", TaskState.RUNNING).place()).isEqualTo("anywhere but [[]]");
    }

    private static Scene fresh(Map<String, String> labels) {
        return new Scene().service("db", labels, "data");
    }

    private static Scene homeOnA(Map<String, String> labels) {
        return fresh(labels).wrote("db", "a", "data");
    }

    private static Scene emptyOnA() {
        return homeOnA(DEFAULT).empty("a", "data");
    }

    private static Scene scattered(Map<String, String> labels) {
        return new Scene().service("db", labels, "data", "log").wrote("db", "a", "data").wrote("db", "b", "log");
    }

    private static Scene withAppOn(String nodeId, Scene scene) {
        return scene.service("app", DEFAULT, "data").runs("app", nodeId, TaskState.RUNNING);
    }

    private static void usePodman(Node.Builder node) {
        node.getDescriptionBuilder().getEngineBuilder().putLabels(ContainerTasks.ENGINE_LABEL, "podman");
    }
}
