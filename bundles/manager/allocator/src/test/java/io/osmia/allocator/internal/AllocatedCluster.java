package io.osmia.allocator.internal;

import com.google.protobuf.Message;
import io.osmia.model.Subnet;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Simulation;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Base of the allocator's tests: a cluster with an allocator, and methods to create and read its objects. */
abstract class AllocatedCluster {

    Simulation simulation = new Simulation(Instant.parse("2026-01-01T00:00:00Z"));
    Store store = simulation.store();

    void start() {
        simulation.add("allocator", new Allocator());
        simulation.settle();
    }

    /** Simulates a change of leader: only the stored objects survive. The new leader's allocator is not started. */
    void loseLeader() {
        View former = store.view();
        simulation = new Simulation(Instant.parse("2026-01-02T00:00:00Z"));
        store = simulation.store();
        store.update(1, tx -> {
            for (Table<?> table : List.of(Table.NETWORKS, Table.NODES, Table.SERVICES, Table.TASKS)) {
                copy(former, table, tx);
            }
            return null;
        });
    }

    private static <T extends Message> void copy(View from, Table<T> table, Tx tx) {
        from.find(table, By.ALL).forEach(object -> tx.create(table, object));
    }

    void network(String id, String subnet) {
        Network.Builder network = Network.newBuilder().setId(id);
        network.getSpecBuilder().getAnnotationsBuilder().setName(id);
        if (!subnet.isEmpty()) {
            network.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet(subnet);
        }
        network.getSpecBuilder().setIngress(id.equals("ingress"));
        store.update(1, tx -> tx.create(Table.NETWORKS, network.build()));
    }

    void service(String id, Consumer<ServiceSpec.Builder> spec) {
        Service.Builder service = Service.newBuilder().setId(id);
        service.getSpecBuilder().getAnnotationsBuilder().setName(id);
        spec.accept(service.getSpecBuilder());
        store.update(1, tx -> tx.create(Table.SERVICES, service.build()));
    }

    void change(String id, Consumer<ServiceSpec.Builder> change) {
        store.update(1, tx -> {
            Service.Builder service = Objects.requireNonNull(tx.get(Table.SERVICES, id)).toBuilder();
            change.accept(service.getSpecBuilder());
            return tx.update(Table.SERVICES, service.build());
        });
        simulation.settle();
    }

    static Consumer<ServiceSpec.Builder> in(String... networks) {
        return spec -> List.of(networks).forEach(id -> spec.getTaskBuilder().addNetworksBuilder().setTarget(id));
    }

    static Consumer<ServiceSpec.Builder> publishing(int... ports) {
        return spec -> {
            spec.clearEndpoint();
            for (int port : ports) {
                spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(port);
            }
        };
    }

    void task(String id, String service) {
        Task.Builder task = Task.newBuilder().setId(id).setServiceId(service).setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(TaskState.NEW);
        task.setSpec(service(service).getSpec().getTask());
        store.update(1, tx -> tx.create(Table.TASKS, task.build()));
    }

    void move(String id, TaskState state, String node) {
        store.update(1, tx -> {
            Task.Builder task = Objects.requireNonNull(tx.get(Table.TASKS, id)).toBuilder().setNodeId(node);
            task.getStatusBuilder().setState(state);
            return tx.update(Table.TASKS, task.build());
        });
        simulation.settle();
    }

    void node(String id, String address) {
        Node.Builder node = Node.newBuilder().setId(id);
        node.getStatusBuilder().setAddr(address);
        store.update(1, tx -> tx.create(Table.NODES, node.build()));
    }

    Service service(String id) {
        return Objects.requireNonNull(store.view().get(Table.SERVICES, id));
    }

    Task task(String id) {
        return Objects.requireNonNull(store.view().get(Table.TASKS, id));
    }

    String subnet(String id) {
        return NetworkAllocation.subnet(Objects.requireNonNull(store.view().get(Table.NETWORKS, id)))
                .map(Subnet::toString)
                .orElse("");
    }

    List<String> addresses(String task) {
        return task(task).getNetworksList().stream().flatMap(a -> a.getAddressesList().stream()).toList();
    }

    List<Integer> ports(String service) {
        return service(service).getEndpoint().getPortsList().stream().map(PortConfig::getPublishedPort).toList();
    }

    List<String> attachments(String node) {
        return Objects.requireNonNull(store.view().get(Table.NODES, node)).getAttachmentsList().stream()
                .map(a -> a.getNetwork().getId())
                .toList();
    }
}
