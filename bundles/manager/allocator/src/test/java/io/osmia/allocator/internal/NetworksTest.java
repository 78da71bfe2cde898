package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.ContainerTasks;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Allocation of subnets to networks, and of addresses to services, nodes and tasks. */
class NetworksTest extends AllocatedCluster {

    @Test
    void whatWasThereBeforeTheStartGetsWhatItNeeds() {
        network("ingress", "");
        network("back", "");
        network("front", "");
        service("web", in("back").andThen(publishing(8080)));
        task("t", "web");
        start();
        assertThat(subnet("back")).isEqualTo("10.0.0.0/24");
        assertThat(subnet("front")).isEqualTo("10.0.1.0/24");
        assertThat(subnet("ingress")).isEqualTo("10.1.0.0/16");
        assertThat(service("web").getEndpoint().getVirtualIpsList())
                .extracting(vip -> vip.getNetworkId() + " " + vip.getAddr())
                .containsExactly("back 10.0.0.2/24", "ingress 10.1.0.2/16");
        assertThat(task("t").getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(task("t").getEndpoint()).isEqualTo(service("web").getEndpoint());
        assertThat(addresses("t")).containsExactly("10.1.0.3/16", "10.0.0.3/24");
        assertThat(task("t").getNetworks(1).getNetwork().getDriverState().getOptionsMap())
                .containsEntry("com.docker.network.driver.overlay.vxlanid_list", "8000000");
    }

    @Test
    void aContainerThatIsNoTaskOfAServiceGetsTheAddressThatItAsksForAsLongAsItLasts() {
        network("back", "");
        start();
        attachment("first", "10.0.0.9");
        attachment("second", "10.0.0.9");
        simulation.settle();
        assertThat(addresses("first")).containsExactly("10.0.0.9/24");
        assertThat(task("first").getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(task("second").getStatus().getErr()).isEqualTo("network back (back) has no free address 10.0.0.9");
        move("first", TaskState.COMPLETE, "n");
        assertThat(addresses("second")).containsExactly("10.0.0.9/24");
    }

    @Test
    void aRunningContainerGetsFurtherAddressesAndKeepsItsOwnWhileItWaitsForOne() {
        network("back", "");
        network("front", "");
        start();
        attachment("holder", "10.0.0.9");
        Task.Builder container = ContainerTasks.with(Task.getDefaultInstance(), record -> record).toBuilder()
                .setId("box").setDesiredState(TaskState.RUNNING);
        container.getSpecBuilder().addNetworksBuilder().setTarget("front");
        store.update(1, tx -> tx.create(Table.TASKS, container.build()));
        simulation.settle();
        move("box", TaskState.RUNNING, "n");

        Task.Builder connected = task("box").toBuilder();
        connected.getSpecBuilder().addNetworksBuilder().setTarget("back").addAddresses("10.0.0.9");
        store.update(1, tx -> tx.update(Table.TASKS, connected.build()));
        simulation.settle();
        assertThat(task("box").getStatus().getErr()).endsWith("has no free address 10.0.0.9");

        move("holder", TaskState.COMPLETE, "n");
        assertThat(addresses("box")).containsExactly("10.0.1.2/24", "10.0.0.9/24");
        assertThat(task("box").getStatus().getState()).isEqualTo(TaskState.RUNNING);
    }

    private void attachment(String id, String address) {
        Task.Builder task = Task.newBuilder().setId(id).setNodeId("n").setDesiredState(TaskState.RUNNING);
        task.getSpecBuilder().addNetworksBuilder().setTarget("back").addAddresses(address);
        task.getSpecBuilder().getAttachmentBuilder().setContainerId(id);
        task.getStatusBuilder().setState(TaskState.NEW);
        store.update(1, tx -> tx.create(Table.TASKS, task.build()));
    }

    @Test
    void aSubnetThatIsInUseIsWaitedFor() {
        start();
        network("one", "172.30.0.0/16");
        network("two", "172.30.5.0/24");
        service("web", in("two"));
        task("t", "web");
        simulation.settle();
        assertThat(subnet("two")).isEmpty();
        assertThat(task("t").getStatus().getState()).isEqualTo(TaskState.NEW);
        assertThat(task("t").getStatus().getErr()).contains("service web waits: its network two");
        store.update(1, tx -> {
            tx.delete(Table.NETWORKS, "one");
            return null;
        });
        simulation.settle();
        assertThat(subnet("two")).isEqualTo("172.30.5.0/24");
        assertThat(task("t").getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(task("t").getStatus().getErr()).isEmpty();
    }

    @Test
    void networksOfTheMachinesAreLeftAlone() {
        node("n", "10.0.3.17");
        start();
        network("one", "");
        network("ingress", "");
        simulation.settle();
        assertThat(subnet("one")).isEqualTo("10.0.0.0/24");
        assertThat(subnet("ingress")).isEqualTo("10.1.0.0/16");
        network("two", "10.0.3.0/25");
        simulation.settle();
        assertThat(subnet("two")).isEmpty();
    }

    @Test
    void namesAloneNeedNoVirtualAddress() {
        start();
        network("back", "");
        service("db", in("back").andThen(
                spec -> spec.setEndpoint(EndpointSpec.newBuilder().setMode(ResolutionMode.DNSRR))));
        task("t", "db");
        simulation.settle();
        assertThat(service("db").getEndpoint().getVirtualIpsList()).isEmpty();
        assertThat(addresses("t")).containsExactly("10.0.0.2/24");
        change("db", ServiceSpec.Builder::clearEndpoint);
        assertThat(service("db").getEndpoint().getVirtualIpsList()).hasSize(1);
        change("db", spec -> spec.getTaskBuilder().clearNetworks());
        assertThat(service("db").getEndpoint().getVirtualIpsList()).as("kept for the outdated task").hasSize(1);
        store.update(1, tx -> {
            tx.delete(Table.TASKS, "t");
            return null;
        });
        simulation.settle();
        assertThat(service("db").hasEndpoint()).isFalse();
    }

    @Test
    void aServiceThatWaitsForAPortHoldsNoAddress() {
        start();
        network("ingress", "");
        network("tiny", "10.9.0.0/30");
        service("one", publishing(80));
        simulation.settle();
        service("two", in("tiny").andThen(publishing(80)));
        service("names", in("tiny").andThen(
                spec -> spec.setEndpoint(EndpointSpec.newBuilder().setMode(ResolutionMode.DNSRR))));
        task("t", "names");
        simulation.settle();
        assertThat(service("two").hasEndpoint()).isFalse();
        assertThat(addresses("t")).containsExactly("10.9.0.2/30");
    }

    @Test
    void aServiceKeepsItsVirtualAddressWhileOtherThingsChange() {
        start();
        network("back", "");
        service("db", in("back"));
        simulation.settle();
        Endpoint before = service("db").getEndpoint();
        assertThat(before.getVirtualIpsList()).hasSize(1);
        change("db", spec -> spec.getTaskBuilder().setForceUpdate(1));
        change("db", spec -> spec.setEndpoint(EndpointSpec.getDefaultInstance()));
        assertThat(service("db").getEndpoint().getVirtualIpsList()).isEqualTo(before.getVirtualIpsList());
    }

    @Test
    void theGatewayIsTheFirstAddressUnlessTheNetworkHasAnother() {
        Network.Builder other = Network.newBuilder().setId("other");
        other.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("10.9.1.0/24").setGateway("10.9.1.2");
        store.update(1, tx -> tx.create(Table.NETWORKS, other.build()));
        network("usual", "10.9.0.0/24");
        start();
        assertThat(gateway("usual")).isEqualTo("10.9.0.1");
        assertThat(gateway("other")).isEqualTo("10.9.1.2");
        service("web", in("other"));
        service("db", in("other"));
        simulation.settle();
        assertThat(List.of(service("web"), service("db")))
                .extracting(service -> service.getEndpoint().getVirtualIps(0).getAddr())
                .containsExactly("10.9.1.3/24", "10.9.1.4/24");
    }

    private String gateway(String id) {
        return Objects.requireNonNull(store.view().get(Table.NETWORKS, id)).getIpam().getConfigs(0).getGateway();
    }

    @Test
    void anAddressIsFreeWhenItsNodeHasCleanedUp() {
        start();
        network("tiny", "10.9.0.0/29"); // six addresses: gateway, service, node and three tasks
        node("n", "192.168.0.1");
        service("web", in("tiny"));
        for (String id : List.of("a", "b", "c")) {
            task(id, "web");
        }
        simulation.settle();
        move("a", TaskState.RUNNING, "n");
        move("b", TaskState.RUNNING, "n");
        assertThat(attachments("n")).containsExactly("tiny");
        task("d", "web");
        simulation.settle();
        assertThat(task("d").getStatus().getErr()).isEqualTo("network tiny (tiny) has no address left");
        move("a", TaskState.ORPHANED, "n"); // an orphaned task's process may still run
        assertThat(task("d").getStatus().getState()).isEqualTo(TaskState.NEW);
        move("b", TaskState.SHUTDOWN, "n");
        assertThat(task("d").getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(addresses("d")).isEqualTo(addresses("b"));
    }

    @Test
    void theTasksOfARemovedNodeGiveTheirAddressesBack() {
        start();
        network("tiny", "10.9.0.0/29");
        node("n", "192.168.0.1");
        service("web", in("tiny"));
        for (String id : List.of("a", "b", "c", "d")) {
            task(id, "web");
        }
        simulation.settle();
        move("a", TaskState.ORPHANED, "n");
        task("e", "web");
        simulation.settle();
        assertThat(task("e").getStatus().getState()).isEqualTo(TaskState.NEW);
        store.update(1, tx -> {
            tx.delete(Table.NODES, "n");
            return null;
        });
        simulation.settle();
        assertThat(addresses("e")).isEqualTo(addresses("a"));
    }

    @Test
    void predefinedNetworksNeedNoAddresses() {
        start();
        network("back", "");
        service("probe", in("host"));
        service("web", in("bridge", "back"));
        task("p", "probe");
        task("w", "web");
        simulation.settle();
        assertThat(task("p").getStatus().getState()).isEqualTo(TaskState.PENDING);
        assertThat(task("p").getNetworks(0).getNetwork().getDriverState().getName()).isEqualTo("host");
        assertThat(service("probe").hasEndpoint()).isFalse();
        assertThat(addresses("w")).containsExactly("10.0.0.3/24");
    }

    @Test
    void aNodeHasAnAddressWhereItsTasksAre() {
        node("n", "192.168.0.1");
        node("m", "192.168.0.2");
        start();
        network("back", "");
        network("unused", "");
        service("web", in("back"));
        task("t", "web");
        simulation.settle();
        assertThat(attachments("n")).isEmpty();
        move("t", TaskState.ASSIGNED, "n");
        assertThat(attachments("n")).containsExactly("back");
        network("ingress", "");
        simulation.settle();
        assertThat(attachments("n")).containsExactly("back", "ingress");
        assertThat(attachments("m")).containsExactly("ingress");
        move("t", TaskState.SHUTDOWN, "n");
        assertThat(attachments("n")).containsExactly("ingress");
    }

    @Test
    void twoThousandNodesShareTheNetworkOfPublishedPorts() {
        for (int i = 0; i < 2_000; i++) {
            node("n" + i, "192.168." + i / 250 + "." + (1 + i % 250));
        }
        network("ingress", "");
        start();
        Set<String> all = new HashSet<>();
        for (Node node : store.view().find(Table.NODES, By.ALL)) {
            NetworkAttachment attachment = node.getAttachments(0);
            assertThat(all.add(attachment.getAddresses(0))).isTrue();
        }
        assertThat(all).hasSize(2_000);
    }
}
