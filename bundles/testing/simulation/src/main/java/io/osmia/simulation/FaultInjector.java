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
        return chance.of(List.copyOf(cluster.agents())).id();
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
        cluster.agent(node).describe(same -> same);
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
        Agent agent = cluster.agent(anyNode());
        switch (chance.below(5)) {
            case 0 -> {
                cluster.history().add("the agent of %s is killed", agent.id());
                agent.kill();
            }
            case 1 -> {
                cluster.history().add("the machine %s fails", agent.id());
                agent.killMachine();
            }
            case 2 -> {
                cluster.history().add("%s is cut off", agent.id());
                agent.cutOff(true);
            }
            default -> {
                cluster.history().add("%s is well", agent.id());
                agent.cutOff(false);
                agent.start();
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
        cluster.agent(anyNode()).killWorkload();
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
        cluster.agents().forEach(agent -> {
            agent.cutOff(false);
            agent.start();
        });
    }

    void activateNodes() {
        cluster.agents().forEach(agent -> users.change(agent.id(), spec -> spec.setAvailability(Availability.ACTIVE)));
    }

    /** Injects one more fault, possibly with a crash of the leader. The cluster has to recover without users. */
    void once() {
        Agent agent = cluster.agent(anyNode());
        cluster.faults(new Faults(2, 0, 3 + chance.below(50)));
        switch (chance.below(4)) {
            case 0 -> {
                cluster.history().add("the machine %s starts anew", agent.id());
                agent.killMachine();
                cluster.run(chance.millis(0, 30_000));
                agent.start();
            }
            case 1 -> {
                cluster.history().add("the agent of %s starts anew", agent.id());
                agent.kill();
                cluster.run(chance.millis(0, 30_000));
                agent.start();
            }
            case 2 -> {
                cluster.history().add("a workload dies");
                agent.killWorkload();
            }
            default -> {
                // The next leader has never had a session with this node.
                cluster.history().add("the machine %s and the leader are lost for good", agent.id());
                agent.killMachine();
                cluster.leaderFails();
            }
        }
        cluster.run(chance.millis(0, 20_000));
        cluster.faults(Faults.NONE);
    }
}
