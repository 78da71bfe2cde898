package io.osmia.scheduler.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.VolumeWait;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode.Scope;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import io.osmia.wire.swarmkit.VolumeAttachment;
import io.osmia.wire.swarmkit.VolumeSpec.VolumeAvailability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 4.6. */
class VolumesTest {

    private static final String NOWHERE = "no suitable node (cannot fulfill requested CSI volume mounts on %s: %s)";

    private final Scene scene = new Scene();

    @BeforeEach
    void twoNodesWithTheDriver() {
        scene.service("s", 1, Map.of());
        scene.node("n1", driver(driver -> {}));
        scene.node("n2", driver(driver -> {}));
        scene.start();
    }

    private static Consumer<Node.Builder> driver(Consumer<NodeCSIInfo.Builder> more) {
        return node -> more.accept(node.getDescriptionBuilder().addCsiInfoBuilder().setPluginName("d").setNodeId("x"));
    }

    private void volume(String id, Scope scope, Sharing sharing, Consumer<Volume.Builder> more) {
        Volume.Builder volume = Volume.newBuilder().setId(id);
        volume.getVolumeInfoBuilder().setVolumeId("made-" + id);
        volume.getSpecBuilder().setGroup("g").getAnnotationsBuilder().setName("name-" + id);
        volume.getSpecBuilder().getDriverBuilder().setName("d");
        volume.getSpecBuilder().getAccessModeBuilder().setScope(scope).setSharing(sharing);
        more.accept(volume);
        scene.simulation.store().update(1, tx -> tx.create(Table.VOLUMES, volume.build()));
    }

    private void volume(String id, Scope scope, Sharing sharing) {
        volume(id, scope, sharing, volume -> {});
    }

    private void change(String id, Consumer<Volume.Builder> change) {
        scene.simulation.store().update(1, tx -> {
            Volume.Builder volume = tx.get(Table.VOLUMES, id).toBuilder();
            change.accept(volume);
            return tx.update(Table.VOLUMES, volume.build());
        });
    }

    private static Consumer<Task.Builder> mount(String source, String target, boolean readOnly) {
        return task -> task.getSpecBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.CLUSTER)
                .setSource(source)
                .setTarget(target)
                .setReadonly(readOnly);
    }

    private String task(Consumer<Task.Builder> more) {
        String task = scene.task("s", more);
        scene.run();
        return task;
    }

    private List<String> volumesOf(String task) {
        return scene.stored(task).getVolumesList().stream().map(VolumeAttachment::getId).toList();
    }

    private void waits(String task, String nodes, String cause) {
        assertThat(scene.error(task)).isEqualTo(NOWHERE.formatted(nodes, cause));
        assertThat(scene.stored(task).getVolumesList()).isEmpty();
    }

    @Test
    void aTaskGetsTheVolumesThatItMounts() {
        volume("v1", Scope.SINGLE_NODE, Sharing.NONE);
        volume("v2", Scope.SINGLE_NODE, Sharing.NONE);
        String task = task(mount("name-v2", "/a", false).andThen(mount("group:g", "/b", false)));
        assertThat(scene.nodeOf(task)).isNotEmpty();
        assertThat(scene.stored(task).getVolumesList())
                .containsExactly(
                        VolumeAttachment.newBuilder().setId("v2").setSource("name-v2").setTarget("/a").build(),
                        VolumeAttachment.newBuilder().setId("v1").setSource("group:g").setTarget("/b").build());
    }

    @Test
    void aTaskWaitsUntilItsVolumeIsMade() {
        String task = task(mount("name-v1", "/a", false));
        waits(task, "2 nodes",
                "there is no volume name-v1");
        volume("v1", Scope.SINGLE_NODE, Sharing.NONE, Volume.Builder::clearVolumeInfo);
        scene.run();
        waits(task, "2 nodes",
                "volume name-v1 is not created yet, see 'osmia volume inspect'");
        change("v1", volume -> volume.getVolumeInfoBuilder().setVolumeId("made"));
        scene.run();
        assertThat(volumesOf(task)).containsExactly("v1");
    }

    @Test // rule 3.6.8
    void onlyATaskThatTheEndOfAnotherWouldHelpIsMarked() {
        volume("v1", Scope.MULTI_NODE, Sharing.NONE);
        task(mount("name-v1", "/a", false));
        String next = task(mount("name-v1", "/a", false));
        String mistyped = task(mount("name-v1", "/a", false).andThen(mount("dtaa", "/b", false)));
        assertThat(VolumeWait.is(scene.stored(next).getStatus())).isTrue();
        assertThat(VolumeWait.is(scene.stored(mistyped).getStatus())).isFalse();

        change("v1", volume -> volume.getSpecBuilder().setAvailability(VolumeAvailability.PAUSE));
        assertThat(VolumeWait.is(scene.stored(task(mount("name-v1", "/a", false))).getStatus())).isFalse();
    }

    @Test
    void equalTasksShareAVolumeOfOneNodeThere() {
        volume("v1", Scope.SINGLE_NODE, Sharing.ALL);
        List<String> tasks = scene.tasks("s", 5, mount("name-v1", "/a", false).andThen(Scene.spec(1)));
        scene.run();
        assertThat(tasks).extracting(scene::nodeOf).doesNotContain("").containsOnly(scene.nodeOf(tasks.getFirst()));
    }

    @Test
    void aTaskThatWasThereBeforeHoldsItsVolume() {
        volume("v1", Scope.MULTI_NODE, Sharing.NONE);
        String before = task(mount("name-v1", "/a", false).andThen(task -> {
            task.setNodeId("n1").addVolumesBuilder().setId("v1").setSource("name-v1").setTarget("/a");
            task.getStatusBuilder().setState(TaskState.RUNNING);
        }));
        String next = task(mount("name-v1", "/a", false));
        waits(next, "2 nodes", "volume name-v1 is used by another task");
        scene.state(before, TaskState.FAILED);
        scene.run();
        assertThat(volumesOf(next)).containsExactly("v1");
    }

    @Test
    void eachTaskGetsAVolumeOfItsOwnFromAGroup() {
        volume("v1", Scope.MULTI_NODE, Sharing.NONE);
        volume("v2", Scope.MULTI_NODE, Sharing.NONE);
        List<String> tasks = scene.tasks("s", 3, mount("group:g", "/a", false).andThen(Scene.spec(1)));
        scene.run();
        assertThat(volumesOf(tasks.get(0))).containsExactly("v1");
        assertThat(volumesOf(tasks.get(1))).containsExactly("v2");
        waits(tasks.get(2), "2 nodes",
                "volume name-v1 is used by another task");
        scene.state(tasks.get(0), TaskState.FAILED);
        scene.run();
        assertThat(volumesOf(tasks.get(2))).containsExactly("v1");
    }

    @Test
    void theGroupsOfOneLookSeeEachOther() {
        volume("v1", Scope.MULTI_NODE, Sharing.NONE);
        scene.service("other", 1, Map.of());
        String first = scene.task("s", mount("name-v1", "/a", false));
        String second = scene.task("other", mount("name-v1", "/a", false));
        scene.run();
        assertThat(List.of(volumesOf(first).size(), volumesOf(second).size())).containsExactlyInAnyOrder(0, 1);
    }

    @Test
    void aGroupAtWhichAPluginFailsHoldsNoVolume() {
        AtomicInteger calls = new AtomicInteger();
        scene.install(scene.builtIn().filter(scene.filter("failing", (group, candidate) -> {
            // the second call for a node with one task asks why the other task is rejected
            if (candidate.serviceTasks() > 0 && calls.incrementAndGet() == 2) {
                throw new IllegalStateException("broken");
            }
            return Optional.empty();
        })));
        volume("v1", Scope.MULTI_NODE, Sharing.NONE);
        scene.service("other", 1, Map.of());
        scene.tasks("s", 2, mount("name-v1", "/a", false).andThen(Scene.spec(1)));
        String next = scene.task("other", mount("name-v1", "/a", false));
        scene.run();
        assertThat(calls).hasValueGreaterThanOrEqualTo(2);
        assertThat(volumesOf(next)).containsExactly("v1");
    }

    @Test
    void oneTaskWritesAndManyRead() {
        volume("v1", Scope.MULTI_NODE, Sharing.ONE_WRITER);
        volume("v2", Scope.MULTI_NODE, Sharing.READ_ONLY);
        assertThat(volumesOf(task(mount("name-v1", "/a", false)))).containsExactly("v1");
        waits(task(mount("name-v1", "/a", false)), "2 nodes",
                "volume name-v1 is used by another task");
        assertThat(volumesOf(task(mount("name-v1", "/a", true)))).containsExactly("v1");
        waits(task(mount("name-v2", "/a", false)), "2 nodes",
                "volume name-v2 can only be mounted with readonly");
        assertThat(volumesOf(task(mount("name-v2", "/a", true)))).containsExactly("v2");
    }

    @Test
    void aNodeMustReachTheVolume() {
        scene.node("n3", driver(driver -> driver.getAccessibleTopologyBuilder().putSegments("zone", "z1")));
        volume("v1", Scope.MULTI_NODE, Sharing.ALL, volume -> volume.getVolumeInfoBuilder()
                .addAccessibleTopologyBuilder()
                .putSegments("zone", "z2"));
        volume("v2", Scope.MULTI_NODE, Sharing.ALL, volume -> volume.getSpecBuilder().getDriverBuilder().setName("e"));
        scene.changeNode("n1", node -> node.getSpecBuilder().setAvailability(NodeSpec.Availability.DRAIN));
        scene.changeNode("n2", node -> node.getDescriptionBuilder()
                .getCsiInfoBuilder(0)
                .getAccessibleTopologyBuilder()
                .putSegments("zone", "z2"));
        assertThat(scene.nodeOf(task(mount("name-v1", "/a", false)))).isEqualTo("n2");
        assertThat(scene.nodeOf(task(mount("name-v1", "/a", false)))).isEqualTo("n2");
        assertThat(scene.error(task(mount("name-v2", "/a", false)))).contains("CSI volume mounts on 2 nodes");
    }

    @Test
    void aDriverTakesSoManyVolumes() {
        scene.removeNode("n2");
        scene.changeNode("n1", node -> node.getDescriptionBuilder().getCsiInfoBuilder(0).setMaxVolumesPerNode(1));
        volume("v1", Scope.MULTI_NODE, Sharing.ALL);
        volume("v2", Scope.MULTI_NODE, Sharing.ALL);
        task(mount("name-v1", "/a", false));
        waits(task(mount("name-v2", "/a", false)), "1 node",
                "volume name-v2 has a driver whose volume limit on this node is reached");
        assertThat(volumesOf(task(mount("name-v1", "/a", false)))).containsExactly("v1");
    }

    @Test
    void aGlobalTaskGetsItsVolumeOnItsNode() {
        volume("v1", Scope.SINGLE_NODE, Sharing.NONE);
        String first = task(mount("name-v1", "/a", false).andThen(task -> task.setNodeId("n2")));
        String second = task(mount("name-v1", "/a", false).andThen(task -> task.setNodeId("n1")));
        assertThat(volumesOf(first)).containsExactly("v1");
        assertThat(scene.stored(first).getStatus().getState()).isEqualTo(TaskState.ASSIGNED);
        assertThat(scene.stored(second).getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(scene.error(second)).isEqualTo("cannot fulfill requested CSI volume mounts on 1 node"
                + ": volume name-v1 is used by another task");
    }

    @Test
    void aPausedOrDyingVolumeIsNotGivenOut() {
        volume("v1", Scope.SINGLE_NODE, Sharing.ALL, volume -> volume.getSpecBuilder()
                .setAvailability(VolumeAvailability.PAUSE));
        volume("v2", Scope.SINGLE_NODE, Sharing.ALL, volume -> volume.setPendingDelete(true));
        String task = task(mount("group:g", "/a", false));
        waits(task, "2 nodes",
                "volume name-v1 is paused or drained");
        change("v1", volume -> volume.getSpecBuilder().setAvailability(VolumeAvailability.ACTIVE));
        scene.run();
        assertThat(volumesOf(task)).containsExactly("v1");
    }

    @Test
    void aVolumeThatGoesMeanwhileIsNotAssigned() {
        volume("v1", Scope.SINGLE_NODE, Sharing.ALL);
        Task decided = Task.newBuilder()
                .setId("t")
                .setNodeId("n1")
                .addVolumes(VolumeAttachment.newBuilder().setId("v1"))
                .build();
        long version = scene.simulation.store().view().get(Table.NODES, "n1").getMeta().getVersion().getIndex();
        Decision assign = new Decision.Assign(decided, version, null);
        assertThat(scene.simulation.store().<Boolean>update(1, assign::holds)).isTrue();
        change("v1", volume -> volume.setPendingDelete(true));
        assertThat(scene.simulation.store().<Boolean>update(1, assign::holds)).isFalse();
        scene.simulation.store().update(1, tx -> {
            tx.delete(Table.VOLUMES, "v1");
            return true;
        });
        assertThat(scene.simulation.store().<Boolean>update(1, assign::holds)).isFalse();
    }
}
