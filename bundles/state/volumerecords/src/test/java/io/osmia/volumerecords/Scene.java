package io.osmia.volumerecords;

import io.osmia.model.ContainerTasks;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.VirtualClock;
import io.osmia.store.machine.ForkedStore;
import io.osmia.volumerecords.DataPlacement.Anywhere;
import io.osmia.volumerecords.DataPlacement.OnNode;
import io.osmia.volumerecords.DataPlacement.Wait;
import io.osmia.wire.osmia.LocalData.Content;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A store with the nodes a, b and c, and filters whose answers a test sets. */
final class Scene implements NodeFit {

    private final ForkedStore store = new ForkedStore(new VirtualClock(Instant.EPOCH));
    private final Map<String, Veto> vetoes = new HashMap<>();
    private final Set<List<String>> excluded = new HashSet<>();

    Scene() {
        for (String id : List.of("a", "b", "c")) {
            Node.Builder node = Node.newBuilder().setId(id);
            node.getDescriptionBuilder().setHostname(id).getEngineBuilder().putLabels(ContainerTasks.ENGINE_LABEL,
                    "docker");
            node.getStatusBuilder().setState(NodeStatus.State.READY);
            write(tx -> tx.create(Table.NODES, node.build()));
        }
    }

    /** A service with one replica that writes the volumes, given as NAME or NAME:TARGET. */
    Scene service(String name, Map<String, String> labels, String... volumes) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name).putAllLabels(labels);
        spec.getReplicatedBuilder().setReplicas(1);
        for (String volume : volumes) {
            spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME)
                    .setSource(volume.replaceFirst(":.*", ""))
                    .setTarget(volume.replaceFirst(".*:", ""));
        }
        return write(tx -> tx.create(Table.SERVICES, Service.newBuilder().setId(name).setSpec(spec).build()));
    }

    /** A former task of the service has written the volumes on the node. */
    Scene wrote(String service, String nodeId, String... volumes) {
        return write(tx -> new DataAssignment(tx, task(service).setNodeId(nodeId).build()).adopt(List.of(volumes)));
    }

    /** The node has reported the volumes without files. */
    Scene empty(String nodeId, String... volumes) {
        return write(tx -> List.of(volumes).forEach(name -> DataRecord.change(tx, name,
                record -> record.put(Copy.of(record.onOrNew(nodeId).stored().toBuilder().setContent(Content.EMPTY))))));
    }

    Scene runs(String service, String nodeId, TaskState desired) {
        Task.Builder task = task(service).setId(service + "-old").setNodeId(nodeId).setDesiredState(desired);
        task.getStatusBuilder().setState(TaskState.RUNNING);
        return write(tx -> tx.create(Table.TASKS, task.build()));
    }

    /** Changes the copy of the volume "data". */
    Scene copy(String nodeId, UnaryOperator<Copy> transition) {
        return write(
                tx -> DataRecord.change(tx, "data", record -> record.put(transition.apply(record.onOrNew(nodeId)))));
    }

    Scene slot(String service, Consumer<SlotVolumes.Builder> change) {
        return write(tx -> DataSlots.change(tx, service, 1, change));
    }

    Scene moves(String service, String target, Step step) {
        return slot(service, slot -> slot.getOperationBuilder().setKind(Kind.MOVE).setStep(step).setNodeId(target)
                .addVolumes("data"));
    }

    Scene node(String id, Consumer<Node.Builder> change) {
        Node.Builder node = store.view().get(Table.NODES, id).toBuilder();
        change.accept(node);
        return write(tx -> tx.update(Table.NODES, node.build()));
    }

    Scene full(String nodeId) {
        vetoes.put(nodeId, new Veto("full", false));
        return this;
    }

    Scene booting(String nodeId) {
        vetoes.put(nodeId, new Veto("booting", true));
        return this;
    }

    Scene down(String nodeId) {
        vetoes.put(nodeId, new Veto("down", true));
        return node(nodeId, node -> node.getStatusBuilder().setState(NodeStatus.State.DOWN));
    }

    Scene excludes(String service, String nodeId) {
        excluded.add(List.of(service, nodeId));
        return this;
    }

    Scene write(Consumer<Tx> change) {
        return store.update(1, tx -> {
            change.accept(tx);
            return this;
        });
    }

    /** The placement of the next task of the service "db", in words. */
    String place() {
        return switch (new DataRound(store.view()).place(task("db").build(), this).placement()) {
            case OnNode(String nodeId) -> "on " + nodeId;
            case Wait wait -> wait.reason();
            case Anywhere anywhere -> "anywhere but " + anywhere.exclusions();
        };
    }

    Task.Builder task(String service) {
        return DataUse.of(store.view(), store.view().get(Table.SERVICES, service), 1).task().toBuilder()
                .setId(service + "-next").setDesiredState(TaskState.RUNNING);
    }

    @Override
    public Optional<Veto> veto(Task task, String nodeId) {
        return Optional.ofNullable(vetoes.get(nodeId));
    }

    @Override
    public boolean meetsConstraints(Task task, String nodeId) {
        return !excluded.contains(List.of(task.getServiceId(), nodeId));
    }
}
