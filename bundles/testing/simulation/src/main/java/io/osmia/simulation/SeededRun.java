package io.osmia.simulation;

import java.time.Duration;
import java.util.List;

/** The frame of the random runs: a cluster with users and faults, whose whole history follows from one seed. */
abstract class SeededRun {

    final SimulatedCluster cluster;
    final Users users;
    final FaultInjector injector;
    final Chance chance;
    private final long seed;

    SeededRun(long seed) {
        this.seed = seed;
        this.cluster = new SimulatedCluster(seed);
        this.users = new Users(cluster);
        this.injector = new FaultInjector(cluster, users);
        this.chance = cluster.chance();
    }

    /** Builds the cluster, takes random steps, and checks the outcome. {@link Rules} watch all the time. */
    abstract void play();

    /** Makes one random change, or causes one fault. */
    abstract void step();

    /** @throws BrokenRun with the history, when a rule was broken */
    final void check() {
        try {
            play();
        } catch (RuntimeException e) {
            throw new BrokenRun(seed, cluster.toString(), e);
        }
    }

    /** Takes steps within seconds of each other. One in {@code pauseOneIn} is followed by a longer pause. */
    final void steps(int count, int pauseOneIn, Duration longestPause) {
        for (int left = count; left > 0; left--) {
            step();
            cluster.run(chance.in(pauseOneIn) ? chance.millis(5_000, (int) longestPause.toMillis())
                    : chance.millis(0, 3_000));
        }
    }

    final String oneOf(String... words) {
        return chance.of(List.of(words));
    }
}
