package io.osmia.simulation;

import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The same as {@link RandomRun} for services that compete for memory, devices, host ports and volumes, while nodes are removed
 * and change their role. The services ask for more than the machines have, so that {@link MachineRules} see every mistake in the
 * accounting.
 */
final class RandomPlacementRun extends SeededRun {

    private static final List<String> MACHINE = List.of("memory=4g", "cpus=2", "gpus=1");

    /** The services in the words of {@link Settings}. Two replicas of each fit on three machines, however they are placed. */
    private static final Map<String, String> SERVICES = new TreeMap<>(Map.of(
            "big", "memory=2g network=back publish=8080",
            "small", "memory=1g max-per-node=2 spread=node.labels.colour order=start-first network=back publish=0",
            "edge", "port=80 cpus=1 network=back",
            "train", "gpus=1 cpus=1",
            "db", "memory=1g volume=group:shards",
            "files", "volume=shared",
            "probe", "global port=81"));

    private static final List<String> IMAGES = List.of("steady-1", "steady-2", "slow-1", "slow-2", "crashing");
    private static final List<String> CONSTRAINTS =
            List.of("", "node.role==manager", "node.role==worker", "node.labels.colour==red", "node.hostname==a");

    private int joined;

    RandomPlacementRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(this::join);
        users.network("back", false);
        users.network("ingress", true);
        users.volume("shard-1", "shards", Sharing.NONE);
        users.volume("shard-2", "shards", Sharing.NONE);
        users.volume("shared", "", Sharing.ALL);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        steps(15 + chance.below(30), 4, Duration.ofSeconds(60));
        injector.end();
        cluster.view().find(Table.SERVICES, By.ALL).forEach(service -> set(service.getId(), 2, "steady-last", ""));
        Outcome.await(cluster);
        injector.once();
        // A lost node keeps its volumes until it is removed.
        cluster.machines().stream().filter(machine -> !machine.running()).map(Machine::id).toList()
                .forEach(users::removeNode);
        Outcome.await(cluster);
    }

    private void join(String node) {
        cluster.machine(node).describe(machine -> Settings.set(machine, MACHINE)
                .addCsiInfo(NodeCSIInfo.newBuilder().setPluginName(Storage.DRIVER).setNodeId(node)));
        users.join(node);
    }

    @Override
    void step() {
        String service = chance.of(List.copyOf(SERVICES.keySet()));
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4, 5, 6, 7 ->
                set(service, chance.below(9), chance.of(IMAGES), chance.in(2) ? "" : chance.of(CONSTRAINTS));
            case 8 -> users.attempt(() -> users.removeService(service));
            case 9, 10 -> injector.node();
            case 11, 12, 13 -> injector.machine();
            case 14 -> injector.label();
            case 15, 16 -> injector.leader();
            case 17 -> injector.role();
            case 18 -> replaceNode();
            default -> injector.workload();
        }
    }

    private void set(String service, int replicas, String image, String constraint) {
        if (users.hasRemains(service)) {
            return;
        }
        List<String> fixed = List.of(SERVICES.getOrDefault(service, "").split(" "));
        boolean global = fixed.contains("global");
        List<String> settings = new ArrayList<>(List.of("image=" + image, "constraint=" + constraint));
        if (!global) {
            settings.add("replicas=" + replicas);
        }
        cluster.history().add("%s: %s", service, settings);
        if (users.hasService(service)) {
            users.update(service, spec -> Settings.set(spec, settings));
        } else {
            users.create(service, global, spec -> Settings.set(Settings.set(Settings.usual(spec), fixed), settings));
        }
    }

    private void replaceNode() {
        String node = injector.anyNode();
        String next = "new-" + ++joined;
        cluster.history().add("node %s is removed, and %s joins", node, next);
        users.removeNode(node);
        join(next);
    }
}
