package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Ports that services publish. */
class PortsTest extends AllocatedCluster {

    @Test
    void aTakenPortIsWaitedFor() {
        start();
        network("ingress", "");
        service("one", publishing(80));
        service("two", publishing(80));
        task("t", "two");
        simulation.settle();
        assertThat(task("t").getStatus().getErr()).isEqualTo("service two waits: its port 80 is taken by service one");
        change("one", publishing(81));
        assertThat(ports("one")).containsExactly(81);
        assertThat(ports("two")).containsExactly(80);
        assertThat(task("t").getStatus().getState()).isEqualTo(TaskState.PENDING);
    }

    @Test
    void aPortIsKeptForAStoppingTaskByEachLeaderUntilItsNodeIsDown() {
        start();
        network("ingress", "");
        node("a", "192.168.0.1");
        service("one", publishing(80));
        task("old", "one");
        simulation.settle();
        move("old", TaskState.RUNNING, "a");
        change("one", publishing(81));
        store.update(1,
                tx -> tx.update(Table.TASKS, task("old").toBuilder().setDesiredState(TaskState.SHUTDOWN).build()));
        loseLeader();
        start();
        service("two", publishing(80)
                .andThen(spec -> spec.getEndpointBuilder().getPortsBuilder(0).setPublishMode(PublishMode.HOST)));
        task("t", "two");
        simulation.settle();
        assertThat(ports("one")).containsExactly(81, 80);
        assertThat(task("t").getStatus().getErr()).contains("its port 80 is in use until the update of service one");

        store.update(1, tx -> tx.update(Table.NODES, Objects.requireNonNull(tx.get(Table.NODES, "a")).toBuilder()
                .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.DOWN)).build()));
        simulation.settle();
        assertThat(ports("one")).containsExactly(81);
        assertThat(task("t").getStatus().getState()).isEqualTo(TaskState.PENDING);
    }

    @Test
    void aPortThatNobodyChoseStaysTheSame() {
        start();
        network("ingress", "");
        service("one", publishing(30_000, 0));
        simulation.settle();
        assertThat(ports("one")).containsExactly(30_000, 30_001);
        change("one", publishing(0, 443));
        assertThat(ports("one")).containsExactly(443, 30_000);
        service("two", publishing(0));
        simulation.settle();
        assertThat(ports("two")).containsExactly(30_002);
        change("one", spec -> spec.getEndpointBuilder().getPortsBuilder(0).setPublishMode(PublishMode.HOST));
        assertThat(service("one").getEndpoint().getPorts(0).getPublishMode()).isEqualTo(PublishMode.HOST);
    }

    @Test
    void aPortIsFreeForOthersWhileItsServicePublishesNone() {
        start();
        network("ingress", "");
        service("one", publishing(80));
        service("two", publishing(80));
        service("three", publishing(443, 80));
        service("four", publishing(443));
        simulation.settle();
        assertThat(ports("four")).as("a service that waits holds nothing").containsExactly(443);
        change("one", ServiceSpec.Builder::clearEndpoint);
        assertThat(ports("two")).containsExactly(80);
        change("one", publishing(80));
        assertThat(service("one").getEndpoint().getPortsList()).isEmpty();
        store.update(1, tx -> {
            tx.delete(Table.SERVICES, "two");
            return null;
        });
        simulation.settle();
        assertThat(ports("one")).containsExactly(80);
    }

    @Test
    void eachProtocolHasPortsOfItsOwn() {
        start();
        network("ingress", "");
        service("one", publishing(53, 0));
        service("two", publishing(53, 0).andThen(spec -> spec.getEndpointBuilder()
                .getPortsBuilderList()
                .forEach(port -> port.setProtocol(PortConfig.Protocol.UDP))));
        simulation.settle();
        assertThat(ports("one")).containsExactly(53, 30_000);
        assertThat(ports("two")).containsExactly(53, 30_000);
    }

    @Test
    void whateverChangesInAPortArrivesInTheEndpoint() {
        start();
        network("ingress", "");
        service("web", publishing(8080, 0));
        simulation.settle();
        List<Consumer<PortConfig.Builder>> changes = List.of(
                port -> port.setTargetPort(81),
                port -> port.setPublishedPort(8081),
                port -> port.setName("http"),
                port -> port.setProtocol(PortConfig.Protocol.UDP),
                port -> port.setPublishMode(PublishMode.HOST),
                port -> port.setPublishedPort(8082),
                port -> port.setPublishedPort(0));
        for (Consumer<PortConfig.Builder> next : changes) {
            change("web", spec -> next.accept(spec.getEndpointBuilder().getPortsBuilder(0)));
            PortConfig wanted = service("web").getSpec().getEndpoint().getPorts(0);
            assertThat(service("web").getEndpoint().getPorts(0)).isEqualTo(wanted);
            assertThat(ports("web")).as("the port that nobody chose").hasSize(2).endsWith(30_000);
        }
        change("web", spec -> spec.getEndpointBuilder().addPortsBuilder().setTargetPort(90));
        assertThat(ports("web")).containsExactly(0, 30_000, 30_001);
        change("web", publishing(8080));
        assertThat(ports("web")).containsExactly(8080);
    }

    @Test
    void aTaskOfAnOlderSpecGetsTheAddressesWithThePorts() {
        start();
        network("ingress", "");
        service("one", publishing(80)
                .andThen(spec -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.PORT_ADDRESSES.key(),
                        "127.0.0.1")));
        task("t", "one");
        simulation.settle();

        assertThat(task("t").getServiceAnnotations().getLabelsMap()).containsEntry(ServiceSettings.PORT_ADDRESSES.key(),
                "127.0.0.1");
    }
}
