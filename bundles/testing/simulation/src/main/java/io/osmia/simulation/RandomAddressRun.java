package io.osmia.simulation;

/**
 * All features and faults of {@link RandomMixedRun}, on slots that keep their addresses (rule 5.16), with more partitions and moves.
 * {@link MachineRules} requires that no two workloads have one address.
 */
final class RandomAddressRun extends RandomMixedRun {

    RandomAddressRun(long seed) {
        super(seed);
    }

    @Override
    void createService() {
        users.network("back", false);
        users.create(WEB, "replicas=3", "network=back", "local-volume=data-{{.Task.Slot}}",
                "volume-policy=" + oneOf("", "stay", "disposable"));
    }

    @Override
    void step() {
        switch (chance.below(11)) {
            case 0, 1 -> partition(cluster.machine(injector.anyNode()));
            case 2, 3 -> operator.attempt("move web." + oneOf("1", "2", "3") + " " + injector.anyNode());
            default -> super.step();
        }
    }

    private void partition(Machine machine) {
        cluster.history().add("%s is cut off for a while", machine.id());
        machine.cutOff(true);
        cluster.run(chance.millis(1_000, 90_000));
        machine.cutOff(false);
    }
}
