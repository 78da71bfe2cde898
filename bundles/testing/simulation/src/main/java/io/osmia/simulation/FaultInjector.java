package io.osmia.simulation;

import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import java.time.Duration;
import java.util.List;

/** Injects random faults of machines, agents, the network and leaders, independent of the workload. */
final class FaultInjector {

    static final List<String> NODES = List.of("a", "b", "c", "d");

    private final SimulatedCluster cluster;
    private final Users users;
    private final Chance chance;

    FaultInjector(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.chance = cluster.chance();
    }

    /** Enables delayed and lost messages, and crashes of leaders. */
    void begin() {
        cluster.faults(new Faults(
                1 + chance.below(200),
                chance.in(2) ? 0 : 20 + chance.below(500),
                chance.in(2) ? 0 : 20 + chance.below(1_000)));
    }

    String anyNode() {
        return chance.of(List.copyOf(cluster.machines())).id();
    }

    /**
     * Changes the role of a node, which then reconnects with its new certificate. A demoted manager may have been the
     * leader.
     */
    void role() {
        String node = anyNode();
        NodeRole role = chance.of(List.of(NodeRole.MANAGER, NodeRole.WORKER));
        cluster.history().add("node %s becomes a %s", node, role);
        users.role(node, role);
        cluster.machine(node).describe(same -> same);
        if (role == NodeRole.WORKER && chance.in(2)) {
            leader();
        }
    }

    void node() {
        String node = anyNode();
        Availability availability = chance.of(List.of(Availability.ACTIVE, Availability.PAUSE, Availability.DRAIN));
        cluster.history().add("node %s: %s", node, availability);
        users.change(node, spec -> spec.setAvailability(availability));
    }

    void label() {
        String node = anyNode();
        String colour = chance.of(List.of("red", "blue"));
        cluster.history().add("node %s is %s", node, colour);
        users.change(node, spec -> spec.getAnnotationsBuilder().putLabels("colour", colour));
    }

    void machine() {
        Machine machine = cluster.machine(anyNode());
        switch (chance.below(5)) {
            case 0 -> {
                cluster.history().add("the agent of %s is killed", machine.id());
                machine.kill();
            }
            case 1 -> {
                cluster.history().add("the machine %s fails", machine.id());
                machine.killMachine();
            }
            case 2 -> {
                cluster.history().add("%s is cut off", machine.id());
                machine.cutOff(true);
            }
            default -> {
                cluster.history().add("%s is well", machine.id());
                machine.cutOff(false);
                machine.start();
            }
        }
    }

    void leader() {
        cluster.history().add("the leader changes");
        cluster.changeLeader();
    }

    void clock() {
        cluster.setClock(Duration.ofMinutes(chance.below(400) - 200L));
    }

    void workload() {
        cluster.history().add("a workload dies");
        cluster.machine(anyNode()).killWorkload();
    }

    /** Ends all faults: machines and network work, and all nodes accept tasks. */
    void end() {
        heal();
        cluster.run(Duration.ofMinutes(1));
        Outcome.requireReasons(cluster);
        activateNodes();
        cluster.run(Duration.ofSeconds(30));
    }

    /** Ends the faults of machines, network and leaders. */
    void heal() {
        cluster.history().add("the trouble ends");
        cluster.faults(Faults.NONE);
        cluster.machines().forEach(machine -> {
            machine.cutOff(false);
            machine.start();
        });
    }

    void activateNodes() {
        cluster.machines()
                .forEach(machine -> users.change(machine.id(), spec -> spec.setAvailability(Availability.ACTIVE)));
    }

    /** Injects one more fault, possibly with a crash of the leader. The cluster has to recover without users. */
    void once() {
        Machine machine = cluster.machine(anyNode());
        cluster.faults(new Faults(2, 0, 3 + chance.below(50)));
        switch (chance.below(4)) {
            case 0 -> {
                cluster.history().add("the machine %s starts anew", machine.id());
                machine.killMachine();
                cluster.run(chance.millis(0, 30_000));
                machine.start();
            }
            case 1 -> {
                cluster.history().add("the agent of %s starts anew", machine.id());
                machine.kill();
                cluster.run(chance.millis(0, 30_000));
                machine.start();
            }
            case 2 -> {
                cluster.history().add("a workload dies");
                machine.killWorkload();
            }
            default -> {
                // The next leader has never had a session with this node.
                cluster.history().add("the machine %s and the leader are lost for good", machine.id());
                machine.killMachine();
                cluster.leaderFails();
            }
        }
        cluster.run(chance.millis(0, 20_000));
        cluster.faults(Faults.NONE);
    }
}
