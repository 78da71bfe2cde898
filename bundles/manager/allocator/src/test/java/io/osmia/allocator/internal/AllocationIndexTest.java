package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Rejections;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AllocationIndexTest {

    private final AllocationIndex index = new AllocationIndex(node -> true);

    @Test
    void onlyWhatSomebodyHadIsGivenBack() {
        Network.Builder network = Network.newBuilder().setId("back");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/24").setGateway("10.0.0.1");
        index.learn("back", network.build());
        assertThat(index.wasReleased()).as("a network to allocate from").isTrue();

        index.address(AllocationIndex.task("waits"), "back", "");
        index.restore(Task.newBuilder().setId("waits").build());
        assertThat(index.wasReleased()).as("an attempt that failed").isFalse();

        Task.Builder task = Task.newBuilder();
        task.addNetworksBuilder().addAddresses("10.0.0.9/24").getNetworkBuilder().setId("back");
        index.learn("t", task.build());
        index.learn("t", (Task) null);
        assertThat(index.wasReleased()).as("a task that is gone").isTrue();
        assertThat(index.wasReleased()).isFalse();
    }

    @Test
    void aTaskThatAManagerRejectsKeepsItsAddressUntilItsNodeHasStoppedIt() {
        Network.Builder network = Network.newBuilder().setId("back");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/24").setGateway("10.0.0.1");
        index.learn("back", network.build());
        Task.Builder running = Task.newBuilder().setNodeId("n");
        running.addNetworksBuilder().addAddresses("10.0.0.9/24").getNetworkBuilder().setId("back");
        running.getStatusBuilder().setState(TaskState.RUNNING);
        index.learn("t", running.build());
        index.wasReleased();

        Task rejected = Rejections.reject(running.build(), Rejections.BY_VOLUMES, "drained", Times.of(Instant.EPOCH));
        index.learn("t", rejected);
        assertThat(index.wasReleased()).isFalse();
        assertThat(index.nodes().networks("n")).containsExactly("back");

        Task.Builder stopped = rejected.toBuilder();
        stopped.getStatusBuilder().setAppliedAt(Times.of(Instant.EPOCH));
        index.learn("t", stopped.build());
        assertThat(index.wasReleased()).isTrue();
        assertThat(index.nodes().networks("n")).isEmpty();
    }
}
