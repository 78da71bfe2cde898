package io.osmia.dispatcher.internal.networks;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.dispatcher.internal.Sink;
import io.osmia.model.AddressWait;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.NetworkUse;
import io.osmia.store.RecordKind;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.loop.Simulation;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataRecord;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.osmia.AwaitWithdrawalResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.SlotAddresses;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NetworkFeedTest {

    private final Simulation simulation = new Simulation(Instant.parse("2026-01-01T00:00:00Z"));
    private final Store store = simulation.store();
    private final NetworkFeed feed =
            new NetworkFeed(new NetworkFacts(id -> id.equals("manager") ? "192.168.0.9" : ""), store.view());

    /** A node's view of the networks, built from all messages of the feed. */
    private static final class Known implements Sink<NetworkNews> {

        private final TreeMap<String, NetworkFact> facts = new TreeMap<>();
        private final List<Status> ends = new ArrayList<>();
        private final List<Boolean> continued = new ArrayList<>();
        private long toConfirm;
        private int messages;
        private boolean ready = true;

        @Override
        public boolean ready() {
            return ready;
        }

        @Override
        public void send(NetworkNews news) {
            messages++;
            continued.add(news.getContinued());
            toConfirm = Math.max(toConfirm, news.getConfirm());
            if (news.getComplete()) {
                facts.clear();
            }
            news.getFactsList().forEach(fact -> facts.put(fact.getKey(), fact));
            news.getGoneList().forEach(facts::remove);
        }

        @Override
        public boolean cancelled() {
            return false;
        }

        @Override
        public void end(Status status) {
            ends.add(status);
        }
    }

    @BeforeEach
    void aServiceOfTwoTasks() {
        simulation.add("feed", feed);
        create(Table.NETWORKS, network("back"));
        create(Table.NETWORKS, network("other"));
        create(Table.NETWORKS, network("ingress"));
        create(Table.NODES, node("manager", "back", "ingress"));
        create(Table.NODES, node("worker", "back", "ingress"));
        create(Table.NODES, node("idle"));
        Service.Builder web = Service.newBuilder().setId("web");
        web.getSpecBuilder().getAnnotationsBuilder().setName("shop");
        web.getSpecBuilder().getTaskBuilder().addNetworksBuilder().setTarget("back").addAliases("www");
        web.getEndpointBuilder().addVirtualIpsBuilder().setNetworkId("back").setAddr("10.0.0.2/24");
        web.getEndpointBuilder().addVirtualIpsBuilder().setNetworkId("ingress").setAddr("10.1.0.2/16");
        web.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(8080);
        web.getEndpointBuilder().addPortsBuilder().setTargetPort(81).setPublishMode(PublishMode.HOST);
        web.getSpecBuilder().getEndpointBuilder().addAllPorts(web.getEndpoint().getPortsList());
        create(Table.SERVICES, web.build());
        create(Table.TASKS, task("t1", "manager", "10.0.0.7/24"));
        create(Table.TASKS, task("t2", "worker", "10.0.0.8/24"));
        simulation.settle();
    }

    private <T extends com.google.protobuf.Message> void create(Table<T> table, T object) {
        store.update(1, tx -> tx.create(table, object));
    }

    private <T extends com.google.protobuf.Message> void change(Table<T> table, String id, UnaryOperator<T> change) {
        store.update(1, tx -> tx.update(table, change.apply(Objects.requireNonNull(tx.get(table, id)))));
        simulation.settle();
    }

    private static Network network(String id) {
        Network.Builder network = Network.newBuilder().setId(id);
        network.getSpecBuilder().setIngress(id.equals("ingress")).getAnnotationsBuilder().setName(id);
        network.getDriverStateBuilder().putOptions(NetworkUse.VNI, "4096");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/24").setGateway("10.0.0.1");
        return network.build();
    }

    private static NetworkAttachment attachment(String network, String address) {
        return NetworkAttachment.newBuilder()
                .setNetwork(Network.newBuilder().setId(network))
                .addAddresses(address)
                .build();
    }

    private static Node node(String id, String... networks) {
        Node.Builder node = Node.newBuilder().setId(id);
        node.getStatusBuilder().setAddr(id.equals("manager") ? "127.0.0.1" : "192.168.0.2");
        for (String network : networks) {
            node.addAttachments(attachment(network, "10.0.0.200/24"));
        }
        return node.build();
    }

    private static Task task(String id, String node, String address) {
        Task.Builder task = Task.newBuilder().setId(id).setServiceId("web").setNodeId(node);
        task.setDesiredState(TaskState.RUNNING).getStatusBuilder().setState(TaskState.ASSIGNED);
        return task.addNetworks(attachment("back", address)).build();
    }

    private Known follow(String node) {
        Known known = new Known();
        feed.follow(node, known);
        simulation.settle();
        return known;
    }

    @Test
    void aContainerThatIsNoTaskOfAServiceIsToldOfToo() {
        Task.Builder client = task("client", "manager", "10.0.0.9/24").toBuilder().clearServiceId();
        client.getSpecBuilder().addNetworksBuilder().setTarget("back");
        client.getSpecBuilder().getAttachmentBuilder().setContainerId("c");
        create(Table.TASKS, client.build());
        simulation.settle();
        assertThat(follow("worker").facts.get("back/task/client").getEndpoint().getAddress()).isEqualTo("10.0.0.9");
    }

    private NetworkPeer workerWith(String interfaces, Known known) {
        change(Table.NODES, "worker", node -> {
            Node.Builder labelled = node.toBuilder();
            labelled.getDescriptionBuilder().getEngineBuilder().putLabels(NetworkLabels.INTERFACES, interfaces);
            return labelled.build();
        });
        return known.facts.get("back/node/worker").getPeer();
    }

    @Test
    void aPeerHasTheMtuOfTheInterfaceByWhichItIsKnown() {
        Known known = follow("manager");
        assertThat(workerWith("192.0.2.1:1400,192.168.0.2:1450", known)).returns(1450, NetworkPeer::getMtu)
                .returns(false, NetworkPeer::getBehindNat).returns("", NetworkPeer::getSecondAddress);
        assertThat(workerWith("10.9.0.1:1400", known)).returns(1400, NetworkPeer::getMtu)
                .returns(true, NetworkPeer::getBehindNat);
        assertThat(workerWith("x,999.0.0.1:1500,10.9.0.1:1", known).getMtu()).isEqualTo(576);
    }

    @Test
    void theSettingOfTheClusterEncryptsRunningNetworks() {
        create(Table.CLUSTERS, Cluster.newBuilder().setId("c").build());
        Known known = follow("manager");
        workerWith("192.0.2.1:1400,192.168.0.2:1450", known);
        change(Table.CLUSTERS, "c", cluster -> {
            Cluster.Builder changed = cluster.toBuilder();
            changed.getSpecBuilder().getAnnotationsBuilder().putLabels(NetworkLabels.WIREGUARD, "true");
            return changed.build();
        });
        assertThat(known.facts.get("ingress/network/ingress").getNetwork().getEncrypted()).isTrue();
        assertThat(known.facts.get("back/node/worker").getPeer()).returns(1400, NetworkPeer::getMtu)
                .returns("192.0.2.1", NetworkPeer::getSecondAddress);
    }

    @Test
    void aNodeHearsOfItsNetworksAlone() {
        assertThat(follow("worker").facts.keySet())
                .containsExactly(
                        "back/network/back", "back/node/manager", "back/node/worker", "back/service/web",
                        "back/task/t1",
                        "back/task/t2", "ingress/network/ingress", "ingress/node/manager", "ingress/node/worker",
                        "ingress/service/web");
        Known idle = follow("idle");
        assertThat(idle.facts).isEmpty();
        assertThat(idle.messages).isOne();
    }

    @Test
    void factsSayWhatNodesNeed() {
        var facts = follow("worker").facts;
        assertThat(facts.get("back/node/manager").getPeer().getMachine()).isEqualTo("192.168.0.9");
        assertThat(facts.get("back/node/worker").getPeer().getMachine()).isEqualTo("192.168.0.2");
        assertThat(facts.get("back/service/web").getService().getNamesList()).containsExactly("shop", "www");
        assertThat(facts.get("back/service/web").getService().getVirtualAddress()).isEqualTo("10.0.0.2");
        assertThat(facts.get("back/service/web").getService().getPortsList()).isEmpty();
        assertThat(facts.get("ingress/service/web").getService().getPortsList())
                .extracting(port -> port.getPublished() + ":" + port.getTarget())
                .containsExactly("8080:80");
    }

    @Test
    void aTaskServesFromItsStartUntilItIsToStop() {
        Known known = follow("worker");
        assertThat(known.facts.get("back/task/t1").getEndpoint().getServing()).isFalse();
        change(Table.TASKS, "t1", task -> state(task, TaskState.RUNNING, TaskState.RUNNING));
        assertThat(known.facts.get("back/task/t1").getEndpoint().getServing()).isTrue();
        change(Table.TASKS, "t1", task -> state(task, TaskState.RUNNING, TaskState.SHUTDOWN));
        assertThat(known.facts.get("back/task/t1").getEndpoint().getServing()).isFalse();
        change(Table.TASKS, "t1", task -> state(task, TaskState.SHUTDOWN, TaskState.SHUTDOWN));
        assertThat(known.facts).doesNotContainKey("back/task/t1");
    }

    @Test
    void aTaskOnADownNodeServesAsLongAsItStaysWithItsData() {
        Known known = follow("manager");
        Cluster.Builder cluster = Cluster.newBuilder().setId("c");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default");
        create(Table.CLUSTERS, cluster.build());
        Task.Builder db =
                state(task("db", "worker", "10.0.0.9/24"), TaskState.RUNNING, TaskState.RUNNING).toBuilder().setSlot(1);
        db.getSpecBuilder().getContainerBuilder().addMountsBuilder().setSource("/data");
        create(Table.TASKS, db.build());
        LocalData.Builder data = LocalData.newBuilder().setName("/data").setNodeId("worker").addUsers("web.1")
                .setState(LocalData.State.CURRENT).setWritten(true);
        store.update(1, tx -> {
            DataRecord.change(tx, "/data", record -> record.put(Copy.of(data)));
            return true;
        });
        change(Table.SERVICES, "web", service -> {
            Service.Builder next = service.toBuilder();
            next.getSpecBuilder().getAnnotationsBuilder().setName("web");
            next.getSpecBuilder().mergeTask(db.getSpec()).getReplicatedBuilder().setReplicas(1);
            return next.build();
        });
        change(Table.NODES, "worker",
                node -> node.toBuilder().setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.DOWN)).build());
        assertThat(known.facts.get("back/task/db").getEndpoint().getServing()).isTrue();

        cluster.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.volumes", "disposable");
        change(Table.CLUSTERS, "c", stored -> stored.toBuilder().setSpec(cluster.getSpec()).build());
        assertThat(known.facts.get("back/task/db").getEndpoint().getServing()).isFalse();
    }

    private static Task state(Task task, TaskState observed, TaskState desired) {
        Task.Builder changed = task.toBuilder().setDesiredState(desired);
        changed.getStatusBuilder().setState(observed);
        return changed.build();
    }

    @Test
    void aNodeThatEntersANetworkHearsAllOfIt() {
        Known known = follow("idle");
        change(Table.NODES, "idle", node -> node("idle", "back").toBuilder().setMeta(node.getMeta()).build());
        assertThat(known.facts).containsKeys("back/network/back", "back/node/idle", "back/task/t1");
        assertThat(known.facts).doesNotContainKey("ingress/network/ingress");
        change(Table.NODES, "idle", node -> node("idle").toBuilder().setMeta(node.getMeta()).build());
        assertThat(known.facts).doesNotContainKey("back/node/idle");
    }

    @Test
    void aSlowNodeHearsOfTheLatestStateOnly() {
        Known known = follow("worker");
        known.ready = false;
        change(Table.TASKS, "t1", task -> state(task, TaskState.RUNNING, TaskState.RUNNING));
        change(Table.TASKS, "t1", task -> state(task, TaskState.FAILED, TaskState.RUNNING));
        int before = known.messages;
        known.ready = true;
        change(Table.TASKS, "t2", task -> state(task, TaskState.RUNNING, TaskState.RUNNING));
        assertThat(known.messages).isEqualTo(before + 1);
        assertThat(known.facts).doesNotContainKey("back/task/t1");
    }

    @Test
    void aSecondCallTakesThePlaceOfTheFirst() {
        Known first = follow("worker");
        Known second = follow("worker");
        feed.gone(first);
        feed.stop();
        assertThat(first.ends).extracting(Status::getDescription).containsExactly("the node has called again");
        assertThat(second.ends).containsExactly(NetworkFeed.STOPPED);
    }

    @Test
    void aStateOfSeveralMessagesIsMarkedAsOne() {
        for (int i = 0; i < 1_500; i++) {
            create(Table.TASKS, task("many" + i, "worker", "10.0.0.9/24"));
        }
        assertThat(follow("worker").continued).containsExactly(true, false);
    }

    @Test
    void anEndpointHasTheNamesOfItsTask() {
        Task.Builder task = task("db", "worker", "10.0.0.9/24").toBuilder().setSlot(2);
        task.getServiceAnnotationsBuilder().setName("shop");
        task.getSpecBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}").getDnsConfigBuilder()
                .addNameservers("10.9.9.9");
        create(Table.TASKS, task.build());
        NetworkEndpoint endpoint = follow("worker").facts.get("back/task/db").getEndpoint();
        assertThat(List.of(endpoint.getName(), endpoint.getHostname(), endpoint.getNameServers(0)))
                .containsExactly("shop.2.db", "db-2", "10.9.9.9");
    }

    /** Waits for the withdrawal of task t2; the returned list receives the final status of the call. */
    private List<Status> withdraw() {
        List<Status> ends = new ArrayList<>();
        feed.withdrawals().await("worker", "t2", new Sink<>() {
            @Override
            public boolean ready() {
                return true;
            }

            @Override
            public void send(AwaitWithdrawalResponse response) {}

            @Override
            public boolean cancelled() {
                return false;
            }

            @Override
            public void end(Status status) {
                ends.add(status);
            }
        });
        feed.tick(Instant.EPOCH);
        return ends;
    }

    private void confirms(String node) {
        change(Table.NODES, node, it -> {
            Node.Builder labelled = it.toBuilder();
            labelled.getDescriptionBuilder().getEngineBuilder().putLabels(NetworkLabels.ROUTES, "");
            return labelled.build();
        });
    }

    @Test
    void aWithdrawalWaitsForEveryNodeOfTheNetwork() {
        List.of("manager", "worker", "idle").forEach(this::confirms);
        change(Table.TASKS, "t2",
                task -> task.toBuilder().setStatus(task.getStatus().toBuilder().setState(TaskState.RUNNING)).build());
        Known worker = follow("worker");
        List<Status> ends = withdraw();
        assertThat(worker.toConfirm).as("the task still serves").isZero();
        change(Table.TASKS, "t2", task -> task.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        assertThat(worker.facts.get("back/task/t2").getEndpoint().getServing()).isFalse();
        feed.confirm("worker", worker.toConfirm);
        feed.tick(Instant.EPOCH);
        assertThat(ends).as("the manager is not connected").isEmpty();
        Known manager = follow("manager");
        feed.confirm("manager", manager.toConfirm - 1);
        feed.tick(Instant.EPOCH);
        assertThat(ends).isEmpty();
        feed.confirm("manager", manager.toConfirm);
        feed.tick(Instant.EPOCH);
        assertThat(ends).containsExactly(Status.OK);
    }

    @Test
    void aWithdrawalWaitsNeitherForEarlierVersionsNorForANodeThatIsDown() {
        confirms("manager");
        List<Status> ends = withdraw();
        assertThat(ends).isEmpty();
        change(Table.NODES, "manager",
                node -> node.toBuilder().setStatus(node.getStatus().toBuilder().setState(NodeStatus.State.DOWN))
                        .build());
        assertThat(ends).containsExactly(Status.OK);
    }

    @Test
    void aPortWithAnAddressIsListedApartAndDoesNotOpenWhileItIsRemoved() {
        Known known = follow("worker");
        change(Table.SERVICES, "web", web -> {
            Service.Builder bound = web.toBuilder();
            bound.getSpecBuilder().getAnnotationsBuilder().putLabels(ServiceSettings.PORT_ADDRESSES.key(),
                    "127.0.0.1:8080");
            return bound.build();
        });
        var told = known.facts.get("ingress/service/web").getService();
        assertThat(told.getPortsList()).isEmpty();
        assertThat(told.getBoundPorts(0).getAddressesList()).containsExactly("127.0.0.1/32");

        change(Table.SERVICES, "web", web -> {
            Service.Builder closed = web.toBuilder();
            PortAddresses.publish(closed.getSpecBuilder(), List.of(), List.of());
            return closed.build();
        });
        assertThat(known.facts.get("ingress/service/web").getService())
                .isEqualTo(told.toBuilder().clearBoundPorts().build());
    }

    @Test
    void anOutdatedTaskHasItsOwnPortsOnlyIfItsEndpointSpecDiffers() {
        Known known = follow("worker");
        change(Table.SERVICES, "web", web -> web.toBuilder()
                .setEndpoint(web.getEndpoint().toBuilder().setSpec(web.getSpec().getEndpoint())).build());
        Task.Builder old =
                task("old", "worker", "10.0.0.9/24").toBuilder().addNetworks(attachment("ingress", "10.1.0.9/16"));
        old.getEndpointBuilder()
                .setSpec(Objects.requireNonNull(store.view().get(Table.SERVICES, "web")).getSpec().getEndpoint())
                .addPortsBuilder().setPublishedPort(30_000).setTargetPort(79);
        create(Table.TASKS, old.build());
        simulation.settle();
        assertThat(known.facts.get("ingress/task/old").getEndpoint().hasOwnTraffic()).isFalse();

        change(Table.SERVICES, "web", web -> {
            Service.Builder changed = web.toBuilder();
            changed.getSpecBuilder().getEndpointBuilder().removePorts(1);
            changed.getEndpointBuilder().removePorts(1).setSpec(changed.getSpec().getEndpoint());
            return changed.build();
        });
        assertThat(known.facts.get("ingress/task/old").getEndpoint().getOwnTraffic().getPortsList())
                .map(port -> port.getPublished() + ":" + port.getTarget()).containsExactly("30000:79");
    }

    @Test
    void anUnpinnedTaskOnADownNodeHasNoRole() {
        Known known = follow("manager");
        change(Table.TASKS, "t2", task -> task.toBuilder().setStatus(new ProbeResults(false, List.of("primary"))
                .in(TaskStatus.newBuilder().setState(TaskState.RUNNING).build())).build());
        assertThat(known.facts.get("back/task/t2").getEndpoint().getRolesList()).containsExactly("primary");

        change(Table.NODES, "worker",
                node -> node.toBuilder().setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.DOWN)).build());
        assertThat(known.facts.get("back/task/t2").getEndpoint().getRolesList()).isEmpty();
    }

    @Test
    void thePortOfARoleIsListedOnlyWithItsRole() {
        change(Table.SERVICES, "web", service -> {
            Service.Builder changed = service.toBuilder();
            ServiceSettings.PORT_ROLES.set(changed.getSpecBuilder(), "8080=primary");
            return changed.build();
        });

        NetworkService told = follow("worker").facts.get("ingress/service/web").getService();
        assertThat(told.getPortsCount() + told.getBoundPortsCount()).isZero();
        assertThat(told.getRoles(0).getPorts(0).getPublished()).isEqualTo(8080);
    }

    @Test
    void aLateTaskIsAFallbackAndLosesItsRoleWhenAnotherTaskHasIt() {
        Known known = follow("manager");
        TaskStatus running = TaskStatus.newBuilder().setState(TaskState.RUNNING).build();
        TaskSpec.Builder probed = TaskSpec.newBuilder();
        probed.getContainerBuilder().putLabels("osmia.ready", "tcp://:1").putLabels("osmia.role.primary", "tcp://:1");

        change(Table.TASKS, "t1", task -> task.toBuilder().setSpec(probed)
                .setStatus(new ProbeDetails(true, List.of("primary"), List.of()).in(running)).build());
        assertThat(known.facts.get("back/task/t1").getEndpoint().getFallback()).isTrue();
        assertThat(known.facts.get("back/task/t1").getEndpoint().getRolesList()).containsExactly("primary");

        change(Table.TASKS, "t2", task -> task.toBuilder().setSpec(probed)
                .setStatus(new ProbeResults(true, List.of("primary")).in(running)).build());
        assertThat(known.facts.get("back/task/t1").getEndpoint().getRolesList()).isEmpty();
    }

    @Test
    void nodesLearnTheNamesOfAllSlotsAndNothingOfATaskThatWaitsForItsAddress() {
        Known known = follow("manager");
        change(Table.SERVICES, "web", service -> {
            Service.Builder changed = service.toBuilder();
            changed.getSpecBuilder().getReplicatedBuilder().setReplicas(2);
            changed.getSpecBuilder().getTaskBuilder().getContainerBuilder()
                    .setHostname("{{.Service.Name}}-{{.Task.Slot}}");
            return changed.build();
        });
        store.batch(1, List.of(tx -> RecordKind.SLOT_ADDRESSES.put(tx, "web.2",
                SlotAddresses.newBuilder().setServiceId("web").setSlot(2).putAddresses("back", "10.0.0.8/24")
                        .build())));
        change(Table.TASKS, "t2", task -> AddressWait.set(task.toBuilder(), List.of("back")).build());

        assertThat(known.facts).containsKey("back/task/t1").doesNotContainKey("back/task/t2");
        assertThat(known.facts.get("back/service/web").getService().getSlotsList())
                .map(slot -> slot.getHostname() + "=" + slot.getAddress())
                .containsExactly("shop-1=", "shop-2=10.0.0.8");
    }
}
