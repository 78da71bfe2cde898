package io.osmia.scheduler.internal;

import static io.osmia.scheduler.internal.Scene.discrete;
import static io.osmia.scheduler.internal.Scene.named;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Adds, changes, fails and removes varied nodes and services in a scene, at random; a seed gives one history. */
final class RandomHistory {

    private static final int ZONES = 4;
    private static final int MEMORY = 1000;

    private final Scene scene;
    private final Random chance;
    private final List<Consumer<Task.Builder>> services = new ArrayList<>();
    private int nodes;
    private boolean fewSizes;

    RandomHistory(Scene scene, long seed) {
        this.scene = scene;
        this.chance = new Random(seed);
    }

    /** Limits the nodes to four sizes. */
    RandomHistory withFewSizes() {
        fewSizes = true;
        return this;
    }

    /** Plays the history; returns the node and status of the tasks after each event. */
    List<String> run(int nodes, int events) {
        for (int i = 0; i < nodes; i++) {
            addNode();
        }
        scene.start();
        List<String> results = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            happen();
            scene.run();
            results.addAll(results());
        }
        return results;
    }

    private List<String> results() {
        return tasks(TaskState.NEW, TaskState.RUNNING).stream()
                .map(task -> task.getId() + " of " + task.getServiceId() + " on " + task.getNodeId() + ": "
                        + task.getStatus().getState() + " " + task.getStatus().getErr() + " "
                        + task.getAssignedGenericResourcesList().toString().replaceAll("\\s+", " "))
                .toList();
    }

    private List<Task> tasks(TaskState from, TaskState to) {
        return scene.simulation.store().view().find(Table.TASKS, By.ALL).stream()
                .filter(task -> task.getStatus().getState().getNumber() >= from.getNumber())
                .filter(task -> task.getStatus().getState().getNumber() <= to.getNumber())
                .toList();
    }

    private void happen() {
        switch (chance.nextInt(12)) {
            case 0 -> addNode();
            case 1 -> someNode(id -> scene.changeNode(id, this::changeNode));
            case 2 -> someNode(scene::removeNode);
            case 3, 4, 5 -> addService();
            case 6 -> addTasks(chance.nextInt(services.size() + 1));
            case 7 -> scene.simulation.advance(Duration.ofMinutes(chance.nextInt(4)));
            case 8 -> keepFailing();
            default -> someTasks(task -> scene.state(task.getId(), chance.nextBoolean()
                    ? TaskState.COMPLETE
                    : TaskState.FAILED));
        }
    }

    private void someNode(Consumer<String> change) {
        List<Node> all = scene.simulation.store().view().find(Table.NODES, By.ALL);
        if (!all.isEmpty()) {
            change.accept(all.get(chance.nextInt(all.size())).getId());
        }
    }

    private void someTasks(Consumer<Task> change) {
        List<Task> running = tasks(TaskState.ASSIGNED, TaskState.RUNNING);
        running.stream().filter(task -> chance.nextInt(running.size()) < 3).forEach(change);
    }

    /** Fails the tasks of one service so often that the scheduler avoids their nodes. */
    private void keepFailing() {
        if (services.isEmpty()) {
            return;
        }
        int service = chance.nextInt(services.size());
        for (int i = 0; i < 6; i++) {
            addTasks(service);
            scene.run();
            tasks(TaskState.ASSIGNED, TaskState.RUNNING).stream()
                    .filter(task -> task.getServiceId().equals("s" + service))
                    .forEach(task -> scene.state(task.getId(), TaskState.FAILED));
            scene.run();
        }
    }

    private void addNode() {
        // nodes are added in random id order
        scene.node("n%02d-%d".formatted(chance.nextInt(100), nodes++), this::changeNode);
    }

    private void changeNode(Node.Builder node) {
        node.getStatusBuilder().setState(oneIn(10) ? NodeStatus.State.DOWN : NodeStatus.State.READY);
        node.getSpecBuilder()
                .setAvailability(oneIn(10) ? NodeSpec.Availability.DRAIN : NodeSpec.Availability.ACTIVE)
                .getAnnotationsBuilder()
                .clearLabels()
                .putLabels("zone", "z" + chance.nextInt(ZONES))
                .putLabels("rack", "r" + chance.nextInt(2 * ZONES));
        var description = node.getDescriptionBuilder();
        description.getPlatformBuilder().setOs("linux").setArchitecture(oneIn(3) ? "aarch64" : "x86_64");
        description.getEngineBuilder().clearLabels().putLabels("disk", oneIn(2) ? "ssd" : "");
        description.getResourcesBuilder()
                .setNanoCpus(fewSizes ? 5 << chance.nextInt(2) : chance.nextInt(1, 20))
                .setMemoryBytes(fewSizes ? MEMORY >> chance.nextInt(2) : chance.nextInt(MEMORY))
                .clearGeneric();
        if (oneIn(3)) {
            description.getResourcesBuilder()
                    .addGeneric(discrete("apple", chance.nextInt(5)))
                    .addGeneric(named("gpu", "a"))
                    .addGeneric(named("gpu", "b"));
        }
    }

    private void addService() {
        Task.Builder builder = Task.newBuilder();
        var spec = builder.getSpecBuilder();
        if (oneIn(2)) {
            spec.getResourcesBuilder()
                    .getReservationsBuilder()
                    .setNanoCpus(chance.nextInt(4))
                    .setMemoryBytes(chance.nextInt(MEMORY / 3));
        }
        if (oneIn(5)) {
            spec.getResourcesBuilder().getReservationsBuilder().addGeneric(discrete(oneIn(2) ? "apple" : "gpu", 1));
        }
        if (oneIn(2)) {
            spec.getPlacementBuilder().addConstraints(constraint());
        }
        if (oneIn(3)) {
            spec.getPlacementBuilder().addPreferencesBuilder().getSpreadBuilder().setSpreadDescriptor(
                    oneIn(2) ? "node.labels.zone" : "engine.labels.disk");
        }
        if (oneIn(5)) {
            spec.getPlacementBuilder().addPreferencesBuilder().getSpreadBuilder()
                    .setSpreadDescriptor("node.labels.rack");
        }
        if (oneIn(4)) {
            spec.getPlacementBuilder().addPlatformsBuilder().setArchitecture("arm64");
        }
        if (oneIn(5)) {
            spec.getPlacementBuilder().setMaxReplicas(chance.nextInt(1, 3));
        }
        if (oneIn(5)) {
            builder.getEndpointBuilder().addPortsBuilder().setPublishMode(PortConfig.PublishMode.HOST)
                    .setPublishedPort(chance.nextInt(80, 83));
        }
        scene.service("s" + services.size(), 1, Map.of());
        services.add(task -> task.mergeFrom(builder.build()).getSpecVersionBuilder().setIndex(1));
        addTasks(services.size() - 1);
    }

    private String constraint() {
        return switch (chance.nextInt(8)) {
            case 0 -> "node.labels.zone != z" + chance.nextInt(ZONES);
            case 1 -> "node.platform.arch == x86_64";
            case 2 -> "node.id != n" + nodes;
            case 3 -> "node.role == manager";
            case 4 -> "colour == red";
            case 5 -> "node.labels.zone ==~ z" + chance.nextInt(ZONES);
            case 6 -> "node.id !=~ n" + nodes;
            default -> "node.labels.zone == z" + chance.nextInt(ZONES);
        };
    }

    private void addTasks(int service) {
        if (service < services.size()) {
            scene.tasks("s" + service, oneIn(8) ? chance.nextInt(1, 60) : chance.nextInt(1, 5), services.get(service));
        }
    }

    private boolean oneIn(int number) {
        return chance.nextInt(number) == 0;
    }
}
