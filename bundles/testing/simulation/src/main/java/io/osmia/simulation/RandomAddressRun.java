package io.osmia.simulation;

import io.osmia.model.FeatureLevel;
import io.osmia.store.Feature;
import java.util.List;
import java.time.Duration;

/**
 * All features and faults of {@link RandomMixedRun}, on slots that keep their addresses (rule 5.16), with more partitions and moves, and
 * with old nodes. {@link MachineRules} requires that no two workloads have one address.
 */
final class RandomAddressRun extends RandomMixedRun {

    RandomAddressRun(long seed) {
        super(seed);
    }

    @Override
    void createService() {
        if (chance.in(3)) {
            setLevel(Feature.SLOT_ADDRESS.level() - 1);
            // The machine has registered with the current level. Until it reports again, it would be a downgraded node.
            cluster.run(Duration.ofSeconds(3));
        }
        users.network("back", false);
        users.create(WEB, "replicas=3", "network=back", "local-volume=data-{{.Task.Slot}}",
                "volume-policy=" + oneOf("", "stay", "disposable"));
    }

    @Override
    void step() {
        switch (chance.below(12)) {
            case 0 -> setLevel(FeatureLevel.CURRENT);
            case 1, 2 -> partition(cluster.machine(injector.anyNode()));
            case 3, 4 -> operator.attempt("move web." + oneOf("1", "2", "3") + " " + injector.anyNode());
            default -> super.step();
        }
    }

    private void setLevel(int level) {
        String node = injector.anyNode();
        cluster.history().add("%s has level %d", node, level);
        cluster.machine(node).describe(machine -> Settings.set(machine, List.of("level=" + level)));
    }

    private void partition(Machine machine) {
        cluster.history().add("%s is cut off for a while", machine.id());
        machine.cutOff(true);
        cluster.run(chance.millis(1_000, 90_000));
        machine.cutOff(false);
    }
}
