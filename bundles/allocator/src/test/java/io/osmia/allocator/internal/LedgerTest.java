package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.Rejections;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LedgerTest {

    private final Ledger ledger = new Ledger(node -> true);

    @Test
    void onlyWhatSomebodyHadIsGivenBack() {
        Network.Builder network = Network.newBuilder().setId("back");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/24").setGateway("10.0.0.1");
        ledger.learn("back", network.build());
        assertThat(ledger.wasGivenBack()).as("a network to allocate from").isTrue();

        ledger.address(Ledger.task("waits"), "back", "");
        ledger.release(Ledger.task("waits"));
        assertThat(ledger.wasGivenBack()).as("an attempt that failed").isFalse();

        Task.Builder task = Task.newBuilder();
        task.addNetworksBuilder().addAddresses("10.0.0.9/24").getNetworkBuilder().setId("back");
        ledger.learn("t", task.build());
        ledger.learn("t", (Task) null);
        assertThat(ledger.wasGivenBack()).as("a task that is gone").isTrue();
        assertThat(ledger.wasGivenBack()).isFalse();
    }

    @Test
    void aTaskThatAManagerRejectsKeepsItsAddressUntilItsNodeHasStoppedIt() {
        Network.Builder network = Network.newBuilder().setId("back");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/24").setGateway("10.0.0.1");
        ledger.learn("back", network.build());
        Task.Builder running = Task.newBuilder().setNodeId("n");
        running.addNetworksBuilder().addAddresses("10.0.0.9/24").getNetworkBuilder().setId("back");
        running.getStatusBuilder().setState(TaskState.RUNNING);
        ledger.learn("t", running.build());
        ledger.wasGivenBack();

        Task rejected = Rejections.reject(running.build(), Rejections.BY_VOLUMES, "drained", Times.of(Instant.EPOCH));
        ledger.learn("t", rejected);
        assertThat(ledger.wasGivenBack()).isFalse();
        assertThat(ledger.nodes().networks("n")).containsExactly("back");

        Task.Builder stopped = rejected.toBuilder();
        stopped.getStatusBuilder().setAppliedAt(Times.of(Instant.EPOCH));
        ledger.learn("t", stopped.build());
        assertThat(ledger.wasGivenBack()).isTrue();
        assertThat(ledger.nodes().networks("n")).isEmpty();
    }
}
