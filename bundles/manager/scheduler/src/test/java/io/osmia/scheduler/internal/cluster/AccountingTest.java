package io.osmia.scheduler.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccountingTest {

    private static final TakenPort PORT = new TakenPort(PortConfig.Protocol.TCP, 80);

    private final Accounting accounting = new Accounting();

    @BeforeEach
    void oneNode() {
        Node.Builder node = Node.newBuilder().setId("n1");
        node.getDescriptionBuilder()
                .getResourcesBuilder()
                .setNanoCpus(10)
                .setMemoryBytes(100)
                .addGeneric(apples(5));
        accounting.put(node.build());
    }

    @Test
    void removingATaskReturnsWhatItHad() {
        NodeState.Account before = node().account();
        accounting.place(task());
        NodeState node = node();
        assertThat(node.available().nanoCpus()).isEqualTo(7);
        assertThat(node.available().memoryBytes()).isEqualTo(60);
        assertThat(node.available().discrete()).containsEntry("apple", 3L);
        assertThat(node.uses(PORT)).isTrue();
        accounting.remove("t1");
        assertThat(node.account()).isEqualTo(before);
        assertThat(accounting.remove("t1")).isNull();
        assertThat(node.account()).isEqualTo(before);
    }

    @Test
    void addingATaskTwiceCountsOnce() {
        accounting.place(task());
        NodeState.Account once = node().account();
        accounting.place(task());
        assertThat(node().account()).isEqualTo(once);
        assertThat(node().activeTasks("s")).isOne();
        accounting.place(task().toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        assertThat(node().activeTasks("s")).isZero();
        assertThat(node().activeTasks()).isZero();
        assertThat(node().available().memoryBytes()).isEqualTo(60);
    }

    @Test
    void aNodeThatComesBackHasItsTasks() {
        accounting.place(task());
        accounting.removeNode("n1");
        assertThat(node()).isNull();
        assertThat(accounting.tentative().nodes()).isEmpty();
        oneNode();
        assertThat(node().activeTasks("s")).isOne();
    }

    @Test
    void aTentativePlacementTakesBackWhatDoesNotStay() {
        NodeState.Account before = node().account();
        TentativePlacement tentative = accounting.tentative();
        tentative.place(task());
        NodeState.Account one = node().account();
        TentativePlacement.Mark mark = tentative.mark();
        tentative.place(task().toBuilder().setId("t2").build());

        assertThat(node().activeTasks("s")).isEqualTo(2);
        assertThat(node().uses(PORT)).isTrue();
        assertThat(node().available().discrete()).containsEntry("apple", 1L);
        mark.restore();
        assertThat(node().account()).isEqualTo(one);
        tentative.undo();
        assertThat(node().account()).isEqualTo(before);
    }

    @Test
    void aTentativePlacementLeavesTasksThatHaveMovedOnAlone() {
        TentativePlacement tentative = accounting.tentative();
        tentative.place(task());
        accounting.place(task().toBuilder().setServiceId("other").build());
        tentative.undo();
        assertThat(node().activeTasks("other")).isOne();
    }

    private NodeState node() {
        return accounting.tentative().node("n1");
    }

    private static Task task() {
        Task.Builder task =
                Task.newBuilder().setId("t1").setServiceId("s").setNodeId("n1").setDesiredState(TaskState.RUNNING);
        task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setNanoCpus(3).setMemoryBytes(40);
        task.addAssignedGenericResources(apples(2));
        task.getEndpointBuilder()
                .addPortsBuilder()
                .setPublishMode(PortConfig.PublishMode.HOST)
                .setPublishedPort(80);
        return task.build();
    }

    private static GenericResource apples(long count) {
        return GenericResource.newBuilder()
                .setDiscreteResourceSpec(DiscreteGenericResource.newBuilder().setKind("apple").setValue(count))
                .build();
    }
}
